"""Lists small changes of a Python class: of each comparison, condition, assignment, call and field of a message."""

import ast
import re
from collections import Counter
from dataclasses import dataclass
from typing import Iterator

# Together with True and False, these cover every other way to compare two numbers.
NEIGHBOURS: dict[type, tuple[ast.cmpop, ...]] = {
    ast.Lt: (ast.LtE(), ast.NotEq()), ast.LtE: (ast.Lt(), ast.Eq()), ast.Gt: (ast.GtE(), ast.NotEq()),
    ast.GtE: (ast.Gt(), ast.Eq()), ast.Eq: (ast.LtE(), ast.GtE()), ast.NotEq: (ast.Lt(), ast.Gt()),
}
# Only terms, indexes and counts are ordered, or changed by one. Anything else would raise a TypeError, which is too easy to catch.
NUMBER = re.compile(r"(term|index|commit|applied|written|match|next|previous|last|last_new|last_included|last_change|behind|replicas)"
                    r"(\[peer\]|'\])?$|term_at\(")
NOT_RULES = {"status"}


@dataclass(frozen=True)
class Mutant:
    name: str  # has no line number, so it stays the same when other lines change
    function: str
    lines: range  # those of the changed statement
    source: str


def _is_number(node: ast.expr) -> bool:
    return NUMBER.search(ast.unparse(node)) is not None


def _off_by_one(value: ast.expr) -> Iterator[tuple[ast.expr, str]]:
    for operator in (ast.Add(), ast.Sub()):
        yield value, ast.unparse(ast.BinOp(value, operator, ast.Constant(1)))


def _comparisons(node: ast.Compare) -> Iterator[ast.Compare]:
    for position, operator in enumerate(node.ops):
        if not isinstance(operator, (ast.Eq, ast.NotEq)) or _is_number(node.left):
            for other in NEIGHBOURS.get(type(operator), ()):
                yield ast.Compare(node.left, [*node.ops[:position], other, *node.ops[position + 1:]], node.comparators)
    right = node.comparators[0]
    if not isinstance(right, ast.Tuple):
        return
    for position, part in enumerate(right.elts):
        if isinstance(node.left, ast.Tuple):
            yield ast.Compare(node.left.elts[position], node.ops, [part])
        else:
            yield ast.Compare(node.left, node.ops, [ast.Tuple([kept for kept in right.elts if kept is not part], ast.Load())])


def _conditions(node: ast.AST) -> list[ast.expr]:
    if isinstance(node, (ast.If, ast.IfExp, ast.While)):
        return [node.test]
    if isinstance(node, ast.comprehension):
        return node.ifs
    if isinstance(node, ast.Compare) or isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
        return [node]
    return []


def _of_expression(node: ast.AST) -> Iterator[tuple[ast.expr, str]]:
    for condition in _conditions(node):
        yield from ((condition, "True"), (condition, "False"))
    if isinstance(node, ast.Compare):
        yield from ((node, ast.unparse(other)) for other in _comparisons(node))
    elif isinstance(node, ast.BoolOp):
        yield from ((node, ast.unparse(value)) for value in node.values)
        if not isinstance(node.values[-1], (ast.List, ast.Dict, ast.Constant)):  # those are defaults
            yield node, ast.unparse(ast.BoolOp(ast.Or() if isinstance(node.op, ast.And) else ast.And(), node.values))
    elif isinstance(node, ast.BinOp) and isinstance(node.op, (ast.Add, ast.Sub, ast.BitAnd)):
        yield node, ast.unparse(node.left)
    elif isinstance(node, ast.Call) and ast.unparse(node.func) in ("min", "max") and len(node.args) == 2:
        yield from ((node, ast.unparse(argument)) for argument in node.args)
    elif isinstance(node, ast.keyword) and NUMBER.search(node.arg or ""):
        yield from _off_by_one(node.value)
        yield node.value, "0"
    elif isinstance(node, ast.Constant) and isinstance(node.value, bool):
        yield node, str(not node.value)


def _of_statement(node: ast.stmt, function: str) -> Iterator[tuple[ast.stmt | ast.expr, str]]:
    if isinstance(node, (ast.Assign, ast.AnnAssign, ast.AugAssign)) and node.value:
        target = node.targets[0] if isinstance(node, ast.Assign) else node.target
        if _is_number(target):
            yield from _off_by_one(node.value)
        # Without its first assignment, a variable would only raise an error.
        if function != "__init__" and not isinstance(target, ast.Name):
            yield node, "pass"
        elif _is_number(target) or re.search("vote(d_for)?$", ast.unparse(target)):
            yield node.value, "0"
    elif isinstance(node, ast.Expr) and isinstance(node.value, ast.Call):
        yield node, "pass"
    elif isinstance(node, (ast.Break, ast.Continue)) or isinstance(node, ast.Return) and not node.value:
        yield node, "pass"


def _changes(node: ast.AST, statement: ast.stmt, function: str) -> Iterator[tuple[ast.stmt, ast.stmt | ast.expr, str]]:
    if isinstance(node, ast.stmt):
        if ast.unparse(node).startswith(("print(", "why = ")):
            return
        statement = node
        yield from ((statement, *change) for change in _of_statement(node, function))
    yield from ((statement, *change) for change in _of_expression(node))
    for child in ast.iter_child_nodes(node):
        for found in _changes(child, statement, function):
            # True or False in place of an operand is the same as a change of the whole condition.
            if not (isinstance(node, ast.BoolOp) and found[1] is child and found[2] in ("True", "False")):
                yield found


def _replaced(lines: list[bytes], node: ast.stmt | ast.expr, text: str) -> str:
    end = node.end_lineno or node.lineno
    before = b"".join(lines[:node.lineno - 1]) + lines[node.lineno - 1][:node.col_offset]
    after = lines[end - 1][node.end_col_offset:] + b"".join(lines[end:])
    return before.decode() + (f"({text})" if isinstance(node, ast.expr) else text) + after.decode()


def _label(statement: ast.stmt, node: ast.stmt | ast.expr) -> str:
    """Returns the node's text. A value comes with the name that it is given to."""
    for owner in ast.walk(statement):
        if isinstance(owner, (ast.keyword, ast.Assign, ast.AnnAssign, ast.AugAssign)) and owner.value is node:
            return ast.unparse(owner)
    return ast.unparse(node)


def mutants(source: str, class_name: str) -> Iterator[Mutant]:
    lines = source.encode().splitlines(keepends=True)
    rules = next(node for node in ast.parse(source).body if isinstance(node, ast.ClassDef) and node.name == class_name)
    names: Counter[str] = Counter()
    for function in rules.body:
        if not isinstance(function, ast.FunctionDef) or function.name in NOT_RULES:
            continue
        plain = ((statement, node, re.sub(r" \+ 1 - 1$| - 1 \+ 1$", "", text))
                 for statement, node, text in _changes(function, function, function.name))
        for statement, node, text in dict.fromkeys(plain):
            if text == ast.unparse(node):
                continue
            name = f"{function.name}: {_label(statement, node)} => {text}".replace("self.", "")
            names[name] += 1
            yield Mutant(name if names[name] == 1 else f"{name} #{names[name]}", function.name,
                         range(statement.lineno, (node.end_lineno or node.lineno) + 1), _replaced(lines, node, text))
