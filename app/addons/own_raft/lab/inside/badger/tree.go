//go:build lab && go1.21

package badger

import (
	"bytes"
	"hash/crc32"
)

// A node is part of a treap. A write copies the nodes of its path that a reader may hold, so a root is a snapshot.
// Ranks come from the keys, and no random number is drawn.
type node struct {
	key, value  []byte
	rank        uint32
	age         age
	left, right *node
}

// An age lasts until the next reader takes the root. With the age 0, a write copies every node.
type age uint32

// own returns a node that may be changed in this age.
func (n *node) own(now age) *node {
	if now != 0 && n.age == now {
		return n
	}
	fresh := *n
	fresh.age = now
	return &fresh
}

func rankOf(key []byte) uint32 {
	h := crc32.ChecksumIEEE(key) * 0x9e3779b1
	return (h ^ h>>15) * 0x85ebca6b
}

func (n *node) find(key []byte) *node {
	for n != nil {
		switch order := bytes.Compare(key, n.key); {
		case order == 0:
			return n
		case order < 0:
			n = n.left
		default:
			n = n.right
		}
	}
	return n
}

// with returns a root that the caller may still change.
func (n *node) with(key, value []byte, now age) *node {
	if n == nil {
		return &node{key: key, value: value, rank: rankOf(key), age: now}
	}
	top := n.own(now)
	switch order := bytes.Compare(key, n.key); {
	case order == 0:
		top.value = value
	case order < 0:
		child := n.left.with(key, value, now)
		if top.left = child; child.rank > top.rank {
			top.left, child.right = child.right, top
			return child
		}
	default:
		child := n.right.with(key, value, now)
		if top.right = child; child.rank > top.rank {
			top.right, child.left = child.left, top
			return child
		}
	}
	return top
}

func (n *node) without(key []byte, now age) *node {
	if n == nil {
		return n
	}
	order := bytes.Compare(key, n.key)
	if order == 0 {
		return join(n.left, n.right, now)
	}
	top := n.own(now)
	if order < 0 {
		top.left = n.left.without(key, now)
	} else {
		top.right = n.right.without(key, now)
	}
	return top
}

func join(low, high *node, now age) *node {
	switch {
	case low == nil:
		return high
	case high == nil:
		return low
	case low.rank > high.rank:
		top := low.own(now)
		top.right = join(low.right, high, now)
		return top
	}
	top := high.own(now)
	top.left = join(low, high.left, now)
	return top
}
