// Result manages the life of its value and of its error itself.
#include "raft/result.h"

#include <gtest/gtest.h>

#include <memory>
#include <type_traits>
#include <utility>
#include <variant>

namespace {

using SharedResult = Result<std::shared_ptr<int>>;

static_assert(std::is_nothrow_move_constructible_v<SharedResult>);
static_assert(std::is_copy_assignable_v<SharedResult>);
static_assert(!std::is_copy_constructible_v<Result<std::unique_ptr<int>>>);
static_assert(!std::is_copy_assignable_v<Result<std::unique_ptr<int>>>);

Error error_on_the_heap() { return {Code::kIo, "a message that is too long for a short string"}; }

TEST(Results, EachCopyOfAValueIsDestroyedOnce) {
  const auto value = std::make_shared<int>(7);
  {
    const SharedResult first = value;
    SharedResult copy = first;
    EXPECT_EQ(value.use_count(), 3);
    const SharedResult moved = std::move(copy);
    EXPECT_EQ(value.use_count(), 3);
    EXPECT_EQ(**moved, 7);
  }
  EXPECT_EQ(value.use_count(), 1);
}

TEST(Results, AnAssignmentReplacesEitherSideWithEither) {
  const auto value = std::make_shared<int>(7);
  const SharedResult good = value;
  const SharedResult bad = error_on_the_heap();
  for (const SharedResult* before : {&good, &bad}) {
    SharedResult result = *before;
    result = good;
    result = std::as_const(result);
    EXPECT_EQ(*result, value);
    EXPECT_EQ(value.use_count(), 3);

    result = *before;
    result = bad;
    result = std::as_const(result);
    EXPECT_EQ(result.error().message, error_on_the_heap().message);
    EXPECT_EQ(value.use_count(), 2);
  }
}

TEST(Results, AnErrorBindsItsCodeAndItsMessage) {
  const Error error{Code::kIo, "no disk"};
  const auto& [code, message] = error;
  EXPECT_EQ(code, Code::kIo);
  EXPECT_EQ(&message, &error.message);
  auto [copied_code, copied_message] = error;
  copied_message += "!";
  EXPECT_EQ(copied_code, Code::kIo);
  EXPECT_EQ(error.message, "no disk");
}

TEST(Results, TheWrongSideThrows) {
  Result<int> bad = error_on_the_heap();
  EXPECT_THROW(static_cast<void>(*bad), std::bad_variant_access);
  EXPECT_THROW(static_cast<void>(*std::as_const(bad)), std::bad_variant_access);
  EXPECT_THROW(static_cast<void>(ok().error()), std::bad_variant_access);
}

}  // namespace
