// What the room sends. app/addons/room/room/wire.h explains the fields.
declare const CHINESE: Record<string, string>;

interface Question {
  id: number; text: string; answers: string[]; second: boolean; stand: 'open' | 'closed' | 'decided';
  right: number[]; reason: string; by_run: boolean; comments: string[] | null;
}
interface Offer { line: string; label: string; node: number; peer: number }
interface Game { id: number; kind: 'gremlins' | 'steering'; seconds: number; seconds_left: number; offers: Offer[]; outcome: string }
interface Picture { sentence: string; width: number; height: number; places: {node: number; x: number; y: number}[] }
interface PhoneState {
  token: string; version: number; changes: number; picture: number; address: string; code: string; away: boolean;
  slide: {lecture: string; language: string; title: string; picture: Picture; question: Question | null; game: Game | null};
  first: number | null; second: number | null; class_right: number; class_votes: number;
  did: string; steers: boolean; steered: boolean; home: string;
}
interface DeskState {
  version: number; plays: boolean; has_program: boolean; language: string;
  wall: string; narrow_wall: string; said: string; notes: string; tallies: string;
}
