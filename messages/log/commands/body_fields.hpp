#pragma once

#include "messages/basics/little_endian.hpp"
#include "messages/limits.hpp"
#include "messages/log/commands/command_parts.hpp"

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

// Bodies of all commands but append_message: version u8, then their `fields`.
// A number has the size of its type; a flag, a list and what is `up_to` a last
// value are u8; a name is u16 length + bytes, a value u32 length + bytes, a
// channel u8 type + name, names are u16 count + names. A `trailing` u64 is left
// out where it is 0, so that bodies from before it stay valid. A trailing pair
// is such a u64: a u32, then an optional u32 plus 1. Items are u16 count + the
// `fields` of each. A `maybe` is a flag, and if that is 1, a value or a flag.
// A trailing flag is a trailing u64 that is at most 1. If it can have an item,
// bit 1 says that the `fields` of that item follow.

namespace jindou::command {

constexpr std::uint8_t body_version = 1;

/// Appends the fields of one command; remembers what was too large.
class writer {
public:
  explicit writer(byte_vector& out) : out_(out) {
    // nop
  }

  template <class T>
  writer& number(T x) {
    append_le(out_, x);
    return *this;
  }

  template <class T>
  writer& up_to(T x, T /*last*/) {
    static_assert(sizeof(T) == 1);
    return number(static_cast<std::uint8_t>(x));
  }

  writer& trailing(std::uint64_t x) {
    return x == 0 ? *this : number(x);
  }

  writer& trailing(std::uint32_t x, std::optional<std::uint32_t> y) {
    return trailing(x | (y ? (std::uint64_t{*y} + 1) << 32 : 0));
  }

  /// Shape: `x` is less than 2^63.
  writer& trailing_with_flag(std::uint64_t x, bool flag) {
    return trailing(x | (flag ? 1ULL << 63 : 0));
  }

  writer& trailing_flag(bool x) {
    return trailing(x ? 1U : 0U);
  }

  template <class Item>
  writer& trailing_flag(bool x, const std::optional<Item>& item) {
    trailing((x ? 1U : 0U) | (item ? 2U : 0U));
    if (item)
      Item::fields(*item, *this);
    return *this;
  }

  writer& flag(bool x) {
    return number(static_cast<std::uint8_t>(x));
  }

  writer& list(command::list x) {
    return number(static_cast<std::uint8_t>(x));
  }

  writer& name(std::string_view x) {
    return sized<std::uint16_t>(x);
  }

  writer& value(std::string_view x) {
    return sized<std::uint32_t>(x);
  }

  writer& value(const byte_vector& x) {
    return value(as_text(x));
  }

  writer& channel(const channel_key& x) {
    return number(x.type).name(x.id);
  }

  writer& maybe(const std::optional<std::string>& x) {
    return x ? flag(true).value(*x) : flag(false);
  }

  writer& maybe(std::optional<bool> x) {
    return x ? flag(true).flag(*x) : flag(false);
  }

  writer& maybe(std::optional<std::uint32_t> x) {
    return x ? flag(true).number(*x) : flag(false);
  }

  writer& names(const std::vector<std::string>& xs,
                std::size_t most = limits::uids_per_command_max) {
    if (xs.size() > most) {
      fits_ = false;
      return *this;
    }
    number(static_cast<std::uint16_t>(xs.size()));
    for (auto& x : xs)
      name(x);
    return *this;
  }

  template <class Item>
  writer& items(const std::vector<Item>& xs, std::size_t most) {
    fits_ = fits_ && xs.size() <= most;
    number(static_cast<std::uint16_t>(xs.size()));
    for (const auto& x : xs)
      Item::fields(x, *this);
    return *this;
  }

  bool fits() const {
    return fits_;
  }

private:
  template <class Length>
  writer& sized(std::string_view x) {
    if (x.size() > limits::command_bytes_max
        || x.size() > std::numeric_limits<Length>::max()) {
      fits_ = false;
      return *this;
    }
    number(static_cast<Length>(x.size()));
    append_text(out_, x);
    return *this;
  }

  byte_vector& out_;
  bool fits_ = true;
};

/// Reads the fields of one command; whatever is out of range makes it bad.
class body_reader {
public:
  explicit body_reader(byte_span body) : in_(body) {
    if (in_.number<std::uint8_t>() != body_version)
      in_.refuse();
  }

  template <class T>
  body_reader& number(T& x) {
    x = in_.number<T>();
    return *this;
  }

  template <class T>
  body_reader& up_to(T& x, T last) {
    auto found = in_.number<std::uint8_t>();
    if (found > static_cast<std::uint8_t>(last))
      in_.refuse();
    x = static_cast<T>(found);
    return *this;
  }

  body_reader& trailing(std::uint64_t& x) {
    if (in_.left() == 0)
      return *this;
    number(x);
    if (x == 0)
      in_.refuse();
    return *this;
  }

  body_reader& trailing(std::uint32_t& x, std::optional<std::uint32_t>& y) {
    std::uint64_t both = 0;
    trailing(both);
    x = static_cast<std::uint32_t>(both);
    if (both >> 32 != 0)
      y = static_cast<std::uint32_t>((both >> 32) - 1);
    return *this;
  }

  body_reader& trailing_with_flag(std::uint64_t& x, bool& flag) {
    trailing(x);
    flag = x >> 63 != 0;
    x &= ~(1ULL << 63);
    return *this;
  }

  body_reader& trailing_flag(bool& x) {
    std::uint64_t found = 0;
    trailing(found);
    if (found > 1)
      in_.refuse();
    x = found != 0;
    return *this;
  }

  template <class Item>
  body_reader& trailing_flag(bool& x, std::optional<Item>& item) {
    std::uint64_t found = 0;
    trailing(found);
    if (found > 3)
      in_.refuse();
    x = (found & 1) != 0;
    if ((found & 2) != 0)
      Item::fields(item.emplace(), *this);
    return *this;
  }

  body_reader& flag(bool& x) {
    return up_to(x, true);
  }

  body_reader& list(command::list& x) {
    return up_to(x, command::list::allow);
  }

  body_reader& name(std::string& x) {
    x = in_.text(in_.number<std::uint16_t>());
    return *this;
  }

  body_reader& value(std::string& x) {
    x = in_.text(in_.number<std::uint32_t>());
    return *this;
  }

  body_reader& value(byte_vector& x) {
    auto bytes = as_bytes(in_.text(in_.number<std::uint32_t>()));
    x.assign(bytes.begin(), bytes.end());
    return *this;
  }

  body_reader& channel(channel_key& x) {
    return number(x.type).name(x.id);
  }

  body_reader& maybe(std::optional<std::string>& x) {
    return is_present() ? value(x.emplace()) : *this;
  }

  body_reader& maybe(std::optional<bool>& x) {
    return is_present() ? flag(x.emplace()) : *this;
  }

  body_reader& maybe(std::optional<std::uint32_t>& x) {
    return is_present() ? number(x.emplace()) : *this;
  }

  body_reader& names(std::vector<std::string>& xs,
                     std::size_t most = limits::uids_per_command_max) {
    std::size_t n = in_.number<std::uint16_t>();
    if (n > most)
      in_.refuse();
    while (xs.size() < n && in_.good())
      name(xs.emplace_back());
    return *this;
  }

  template <class Item>
  body_reader& items(std::vector<Item>& xs, std::size_t most) {
    const std::size_t n = in_.number<std::uint16_t>();
    if (n > most)
      in_.refuse();
    while (xs.size() < n && in_.good())
      Item::fields(xs.emplace_back(), *this);
    return *this;
  }

  bool done() const {
    return in_.done();
  }

private:
  bool is_present() {
    auto res = false;
    flag(res);
    return res;
  }

  le_reader in_;
};

} // namespace jindou::command
