"""A blind student in Chromium, who has only keys and the accessibility tree."""

import time
from dataclasses import dataclass
from typing import Any, Callable

from browsers import User


@dataclass
class Heard:
    """A node of the tree."""

    role: str
    name: str
    states: dict[str, Any]
    within: list[tuple[str, str]]  # the role and the name of each ancestor

    def is_in(self, role: str, name: str = "") -> bool:
        return any(role == its_role and name in its_name for its_role, its_name in self.within)


class Listener:
    def __init__(self, user: User) -> None:
        self.user = user

    def tree(self) -> list[Heard]:
        """In the order in which a screen reader reads it."""
        nodes = self.user.browser.call("cdp", {"cmd": "Accessibility.getFullAXTree", "params": {}})["nodes"]
        by_id = {node["nodeId"]: node for node in nodes}
        heard: list[Heard] = []

        def walk(node: Any, within: list[tuple[str, str]]) -> None:
            if not node["ignored"]:
                role, name = node["role"]["value"], node.get("name", {}).get("value", "")
                heard.append(Heard(role, name, {one["name"]: one["value"].get("value") for one in node.get("properties", [])}, within))
                within = [*within, (role, name)]
            for child in node.get("childIds", []):
                if child in by_id:
                    walk(by_id[child], within)

        walk(nodes[0], [])
        return heard

    def text(self, role: str = "RootWebArea", name: str = "") -> str:
        """All that is read within such nodes."""
        return " ".join(one.name for one in self.tree() if one.role == "StaticText" and one.is_in(role, name))

    def focus(self) -> Heard:
        return [one for one in self.tree() if one.states.get("focused")][-1]

    def picture_before_focus(self) -> str:
        """What the last description before the focus says."""
        lines: list[str] = []
        for one in self.tree()[1:]:
            if one.states.get("focused"):
                break
            if (one.role, one.name) == ("list", "What the picture shows"):
                lines = []
            if one.role == "StaticText" and one.is_in("list", "What the picture shows"):
                lines.append(one.name)
        return " ".join(lines)

    def press(self, key: str) -> Heard:
        self.user.press(key)
        return self.focus()

    def tab_to(self, fits: Callable[[Heard], bool]) -> Heard:
        for _ in range(40):
            if fits(focus := self.press("Tab")):
                return focus
        raise AssertionError("Tab never reaches it")

    def waits_for(self, words: str, role: str = "RootWebArea", name: str = "") -> None:
        end = time.monotonic() + 30
        while words not in (text := self.text(role, name)):
            assert time.monotonic() < end, f"never heard “{words}” in: {text}"
            time.sleep(0.2)
