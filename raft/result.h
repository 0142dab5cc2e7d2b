// The result of an operation that may fail: a value, or an Error with a message for the user.
#pragma once

#include <cstdlib>
#include <memory>
#include <new>
#include <string>
#include <tuple>
#include <type_traits>
#include <utility>
#include <variant>

enum class Code {
  kInvalidArgument,
  kNotFound,
  kCorruption,
  kIo,
  kUnavailable,
  kVersion,
};

// Raftarium's own programs define this, to translate a message. The libraries never set or read it.
struct ErrorWording;

struct Error {
  Code code;
  std::string message;  // one sentence, lower case, no period; names the file/field/value at fault
  std::shared_ptr<const ErrorWording> wording{};

  // `auto [code, message] = error;` binds only the first two members.
  template <std::size_t kMember>
  auto& get() {
    return std::get<kMember>(std::tie(code, message));
  }
  template <std::size_t kMember>
  const auto& get() const {
    return std::get<kMember>(std::tie(code, message));
  }
};

template <>
struct std::tuple_size<Error> : std::integral_constant<std::size_t, 2> {};
template <std::size_t kMember>
struct std::tuple_element<kMember, Error> : std::conditional<kMember == 0, Code, std::string> {};

namespace raft::detail {

[[noreturn, gnu::cold, gnu::noinline]] inline void wrong_side_of_result() {
#ifdef __cpp_exceptions
  throw std::bad_variant_access();
#else
  std::abort();
#endif
}
[[gnu::cold, gnu::noinline]] inline void destroy_error(Error& error) { error.~Error(); }

}  // namespace raft::detail

// Asking for the value of an error, or the error of a value, throws std::bad_variant_access. The
// class holds a union, because a std::variant compiles over a hundred functions for each T.
template <class T>
class [[nodiscard]] Result {
 public:
  Result(T value) : value_(std::move(value)), has_value_(true) {}
  // gnu::cold makes the compiler spend little time and space on paths that lead to an error.
  [[gnu::cold, gnu::noinline]] Result(const Error& error) : error_(error) {}
  [[gnu::cold, gnu::noinline]] Result(Error&& error) : error_(std::move(error)) {}

  Result(const Result& other) requires(std::is_copy_constructible_v<T>) { construct(other); }
  Result(Result&& other) noexcept(std::is_nothrow_move_constructible_v<T>) {
    construct(std::move(other));
  }
  Result& operator=(const Result& other) requires(std::is_copy_assignable_v<T>) {
    if (this != &other) *this = Result(other);
    return *this;
  }
  // If moving a T throws here, the program ends: the old contents may already be gone.
  Result& operator=(Result&& other) noexcept requires(std::is_move_assignable_v<T>) {
    if (this == &other) return *this;
    if (has_value_ && other.has_value_) {
      value_ = std::move(other.value_);
    } else {
      destroy();
      construct(std::move(other));
    }
    return *this;
  }
  ~Result() { destroy(); }

  bool has_value() const { return has_value_; }
  explicit operator bool() const { return has_value_; }
  T& operator*() & { return *operator->(); }
  const T& operator*() const& { return *operator->(); }
  T&& operator*() && { return std::move(*operator->()); }
  T* operator->() {
    if (!has_value_) raft::detail::wrong_side_of_result();
    return std::addressof(value_);
  }
  const T* operator->() const {
    if (!has_value_) raft::detail::wrong_side_of_result();
    return std::addressof(value_);
  }
  const Error& error() const {
    if (has_value_) raft::detail::wrong_side_of_result();
    return error_;
  }

 private:
  template <class Other>
  void construct(Other&& other) {
    has_value_ = other.has_value_;
    if (has_value_) {
      ::new (std::addressof(value_)) Stored(std::forward<Other>(other).value_);
    } else {
      ::new (&error_) Error(std::forward<Other>(other).error_);
    }
  }
  void destroy() {
    if (has_value_) {
      value_.~Stored();
    } else {
      raft::detail::destroy_error(error_);
    }
  }

  using Stored = std::remove_const_t<T>;
  union {
    Stored value_;
    Error error_;
  };
  bool has_value_ = false;
};

using Status = Result<std::monostate>;
inline Status ok() { return std::monostate{}; }

#define RAFT_CONCAT_INNER(a, b) a##b
#define RAFT_CONCAT(a, b) RAFT_CONCAT_INNER(a, b)

// Returns from the calling function if the expression is an error.
#define RAFT_TRY(expression)                                         \
  do {                                                               \
    auto raft_try_status = (expression);                             \
    if (!raft_try_status) return std::move(raft_try_status).error(); \
  } while (false)

// Like RAFT_TRY, but also keeps the value: RAFT_TRY_ASSIGN(auto header, read_header(in));
#define RAFT_TRY_ASSIGN(declaration, expression) \
  RAFT_TRY_ASSIGN_INNER(RAFT_CONCAT(raft_try_, __LINE__), declaration, expression)
#define RAFT_TRY_ASSIGN_INNER(name, declaration, expression) \
  auto name = (expression);                                  \
  if (!name) return std::move(name).error();                 \
  declaration = *std::move(name)
