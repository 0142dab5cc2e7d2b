package main

// Some messages of the course's tests say which function to read, even if no rule was broken.

import "regexp"

type knownMessage struct {
	words *regexp.Regexp
	what  string
	topic topic
	clue  clue
}

var knownMessages = []knownMessage{
	{regexp.MustCompile(`apply out of order`), "a server sends entries to applyCh out of order, or sends one twice", applying, clue{applies: true}},
	{regexp.MustCompile(`apply error: commit index`), "two servers send different commands to applyCh for one index", applying, clue{applies: true}},
	{regexp.MustCompile(`(?i)snapshot (decode|doesn't match)|nil snapshot`), "the service gets a snapshot that is empty, or has another index than it says",
		applying, clue{handler: snapshotHandler}},
	{regexp.MustCompile(`(got|expected|wrong) index \d`), "Start returns another index than the test expects; the tests allow no entries of your own",
		"", clue{handler: "^start$"}},
	{regexp.MustCompile(`(?i)log size too large`), "the saved state does not shrink; Snapshot must drop the entries that it covers, and save",
		snapshots, clue{handler: "^snapshot$"}},
}

func (p *player) explainMessage(message string) (finding, bool) {
	for _, known := range knownMessages {
		if known.words.MatchString(message) && !p.lab.tiny {
			return finding{what: known.what, places: p.lab.locate(known.clue).places, guess: true, topic: known.topic, rule: known.what}, true
		}
	}
	return finding{}, false
}
