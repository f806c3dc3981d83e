#pragma once

#include "messages/basics/errc.hpp"

#include <concepts>
#include <new>
#include <optional>
#include <type_traits>
#include <utility>
#include <variant>

namespace jindou {

/// A value or the error that kept it from being made. For everything pure; no
/// exception leaves a file. `E` is `errc` unless a room has its own error.
///
/// It is a plain union, because a `std::variant` for each of the many result
/// types takes about a tenth of the compile time.
/// Errors: reading the side that is not there throws `std::bad_variant_access`.
template <class T, class E = errc>
class [[nodiscard]] result {
public:
  using value_type = T;
  using error_type = E;

  result(T value) : value_(std::move(value)), has_value_(true) {
    // nop
  }

  result(E error) : error_(std::move(error)), has_value_(false) {
    // nop
  }

  /// Takes an `errc` for an error type that has `E::from(errc)`.
  template <std::same_as<errc> Code>
    requires requires(Code x) { E::from(x); }
  result(Code x) : result(E::from(x)) {
    // nop
  }

  result(const result& other)
    requires std::is_copy_constructible_v<T>
      : has_value_(other.has_value_) {
    if (has_value_)
      new (&value_) T(other.value_);
    else
      new (&error_) E(other.error_);
  }

  result(result&& other) noexcept {
    take(other);
  }

  result& operator=(result other) noexcept {
    destroy();
    take(other);
    return *this;
  }

  ~result() {
    destroy();
  }

  explicit operator bool() const {
    return has_value_;
  }

  T& operator*() & {
    expect(true);
    return value_;
  }

  const T& operator*() const& {
    expect(true);
    return value_;
  }

  T&& operator*() && {
    return std::move(**this);
  }

  T* operator->() {
    return &**this;
  }

  const T* operator->() const {
    return &**this;
  }

  const E& error() const {
    expect(false);
    return error_;
  }

private:
  void expect(bool value) const {
    if (has_value_ != value)
      throw std::bad_variant_access{};
  }

  void take(result& other) noexcept {
    has_value_ = other.has_value_;
    if (has_value_)
      new (&value_) T(std::move(other.value_));
    else
      new (&error_) E(std::move(other.error_));
  }

  void destroy() noexcept {
    if (has_value_)
      value_.~T();
    else
      error_.~E();
  }

  union {
    T value_;
    E error_;
  };
  bool has_value_;
};

/// Success or an error.
template <class E>
class [[nodiscard]] result<void, E> {
public:
  using value_type = void;
  using error_type = E;

  result() = default;

  result(E error) : error_(std::move(error)) {
    // nop
  }

  /// Takes an `errc` for an error type that has `E::from(errc)`.
  template <std::same_as<errc> Code>
    requires requires(Code x) { E::from(x); }
  result(Code x) : result(E::from(x)) {
    // nop
  }

  explicit operator bool() const {
    return !error_;
  }

  const E& error() const {
    return *error_;
  }

private:
  std::optional<E> error_;
};

} // namespace jindou
