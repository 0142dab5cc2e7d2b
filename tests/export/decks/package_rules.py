"""Rules of a deck that tolerant readers do not check. PowerPoint asks for a repair if one is broken."""
import posixpath
import re
import zipfile

from lxml import etree

RELATIONSHIP = "{http://schemas.openxmlformats.org/officeDocument/2006/relationships}"
RANGES = {"cx": (0, 2**31), "cy": (0, 2**31), "w": (0, 20116800), "h": (0, 2**31), "sz": (100, 400000), "marL": (0, 51206400),
          "x": (-2**31, 2**31), "y": (-2**31, 2**31), "startAt": (1, 32767)}
NEEDS = {"sld": ["slideLayout"], "sldLayout": ["slideMaster"], "sldMaster": ["theme"], "notesMaster": ["theme"],
         "notes": ["slide", "notesMaster"], "presentation": ["slideMaster", "notesMaster", "presProps"]}


def values(tree, tag, attribute):
    return [one.get(attribute) for one in tree.iter("{*}" + tag)]


def assert_unique(things, where):
    assert len(things) == len(set(things)), f"{where}: twice in {things}"


def placeholders(tree):
    return [(one.get("type"), one.get("idx")) for one in tree.iter("{*}ph")]


def check_content(name, tree, ids):
    assert_unique(values(tree, "cNvPr", "id"), name)
    assert_unique(values(tree, "ph", "idx"), name)
    for one in tree.iter():
        for key, value in one.items():
            assert not key.startswith(RELATIONSHIP) or value in ids, f"{name}: no relationship {value}"
            assert key not in RANGES or RANGES[key][0] <= int(value) <= RANGES[key][1], f"{name}: {key}={value}"
    assert all(body.find("{*}p") is not None for body in tree.iter("{*}txBody")), f"{name}: a text has no paragraph"
    for table in tree.iter("{*}tbl"):
        assert {len(row) for row in table.iter("{*}tr")} == {len(table.find("{*}tblGrid"))}, f"{name}: a row lacks cells"


def check_package(path):
    with zipfile.ZipFile(path) as file:
        assert_unique([name.lower() for name in file.namelist()], path)
        files = {name: file.read(name) for name in file.namelist()}
    trees = {name: etree.fromstring(data) for name, data in files.items() if name.endswith((".xml", ".rels"))}
    types = trees.pop("[Content_Types].xml")
    assert sorted(values(types, "Override", "PartName")) == sorted("/" + name for name in trees if name.endswith(".xml"))
    assert {name.rpartition(".")[2] for name in files} <= set(values(types, "Default", "Extension"))
    parts = {name for name in files if not name.endswith((".rels", "].xml"))}
    targets = {}
    for name in parts | {""}:
        folder, base = posixpath.split(name)
        links = trees.get(posixpath.join(folder, "_rels", base + ".rels"), [])
        ids = [link.get("Id") for link in links]
        assert_unique(ids, name)
        for link in links:
            target = link.get("Target")
            if link.get("TargetMode") == "External":
                assert re.fullmatch(r"(https?://|mailto:)([\w.~:/?#@!$&'()*+,;=-]|%[0-9A-Fa-f]{2})+", target, re.ASCII), target
            else:
                kind = posixpath.basename(link.get("Type"))
                targets.setdefault((name, kind), []).append(posixpath.normpath(posixpath.join(folder, target)))
        if name in trees:
            check_content(name, trees[name], ids)
            for kind in NEEDS.get(etree.QName(trees[name]).localname, []):
                assert len(targets.get((name, kind), [])) == 1, f"{name} needs one {kind}"
    assert {target for some in targets.values() for target in some} == parts, "a file is missing, or nothing names it"
    for (name, kind), (target, *_) in targets.items():
        if kind == "notesSlide":
            assert targets[target, "slide"] == [name]
        if kind in ("slideLayout", "notesMaster") and "Master" not in name:
            assert set(placeholders(trees[name])) <= set(placeholders(trees[target])), f"{name}: a placeholder is not in {target}"
    assert_unique([some[0] for (name, kind), some in targets.items() if kind == "theme" and "Master" in name], "themes")
    deck = trees["ppt/presentation.xml"]
    masters = values(deck, "sldMasterId", "id") + values(trees[targets["ppt/presentation.xml", "slideMaster"][0]], "sldLayoutId", "id")
    slides = values(deck.find("{*}sldIdLst"), "sldId", "id")
    assert_unique(masters + slides + values(deck, "section", "id"), "ids")
    assert all(int(one) >= 2**31 for one in masters) and all(256 <= int(one) < 2**31 for one in slides)
    for sections in deck.iter("{*}sectionLst"):
        assert values(sections, "sldId", "id") == slides, "the sections do not list each slide once"
