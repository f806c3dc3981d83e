#pragma once

#include "messages/basics/result.hpp"

// Passes the error of a `result` on to the caller, in one line.
//
//     TRY(store.flush());         // Returns the error, if there is one.
//     TRY(row, store.find(key));  // The same, and `row` refers to the value.
//
// `CO_TRY` is for coroutines. In the first form, an expression needs
// parentheses if it has a comma in braces or between template arguments.
// That form destroys the value at once. So keep a transaction or a lock in a
// variable, and pass the variable.

#define TRY(first, ...)                                                        \
  JINDOU_TRY##__VA_OPT__(_VALUE)(return, first __VA_OPT__(, ) __VA_ARGS__)

#define CO_TRY(first, ...)                                                     \
  JINDOU_TRY##__VA_OPT__(_VALUE)(co_return, first __VA_OPT__(, ) __VA_ARGS__)

#define JINDOU_TRY(leave, expression)                                          \
  do {                                                                         \
    const auto& jindou_tried = expression;                                     \
    if (!jindou_tried)                                                         \
      leave jindou_tried.error();                                              \
  } while (false)

#define JINDOU_TRY_VALUE(leave, name, ...)                                     \
  auto name##_or_error = __VA_ARGS__;                                          \
  if (!name##_or_error)                                                        \
    leave name##_or_error.error();                                             \
  auto& name = *name##_or_error
