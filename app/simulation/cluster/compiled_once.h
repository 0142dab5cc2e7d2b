// For large types that many folders use. A compiler writes their constructors, assignments and
// destructor again in each file that needs them, with those of all their members. These macros make
// one source do it. Such a type is no aggregate, so it cannot be made with {.member = value}.
#pragma once

// NOLINTBEGIN(bugprone-macro-parentheses): the argument is a type

// In the public part of the type.
#define RAFTARIUM_COMPILED_ONCE(Type) \
  Type();                             \
  Type(const Type&);                  \
  Type(Type&&) noexcept;              \
  Type& operator=(const Type&);       \
  Type& operator=(Type&&) noexcept;   \
  ~Type()

// In one source.
#define RAFTARIUM_COMPILE_HERE(Type)                \
  Type::Type() = default;                           \
  Type::Type(const Type&) = default;                \
  Type::Type(Type&&) noexcept = default;            \
  Type& Type::operator=(const Type&) = default;     \
  Type& Type::operator=(Type&&) noexcept = default; \
  Type::~Type() = default

// NOLINTEND(bugprone-macro-parentheses)
