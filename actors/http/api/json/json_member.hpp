#pragma once

#include "messages/wire/json/json_reader.hpp"

#include <string>
#include <string_view>
#include <utility>

/// Functions for JSON that is passed on without being interpreted. They remove
/// whitespace, and preserve names, member order and the digits of numbers.
/// Pure.
namespace jindou::actors::http {

/// A parser listener that copies the value of one top-level member as compact
/// JSON. If the member name is empty, it copies the whole document.
class json_copier final : public wire::json_listener {
public:
  explicit json_copier(std::string_view member)
      : member_(member), copies_(member.empty()) {
    // nop
  }

  bool null() override;
  bool truth(bool x) override;
  bool number(std::string_view digits) override;
  bool text(std::string_view x) override;
  bool begin_object() override;
  bool name(std::string_view x) override;
  bool begin_array() override;
  bool end() override;

  /// True while an object or an array has not ended.
  bool is_open() const {
    return !ends_.empty();
  }

  /// Returns the copy, and forgets it.
  std::string take() {
    return std::exchange(out_, {});
  }

private:
  bool is_outside() const {
    return !member_.empty() && ends_.size() == 1;
  }

  bool add(std::string_view token);

  std::string_view member_;
  bool copies_;
  // True if the next token is the first of a value of the member.
  bool begins_ = false;
  // The closing brackets of the objects and arrays that are still open.
  std::string ends_;
  std::string out_;
};

/// Returns `json` without whitespace. Returns "" if it is `null` or not valid
/// JSON.
std::string compact_json(std::string_view json);

/// Returns the value of the member `name` of `object` as compact JSON. Names
/// match case-insensitively, and the last value other than `null` wins. Returns
/// "" if there is none, or if the JSON is invalid.
/// Shape: `name` is in lower case.
std::string json_member(std::string_view object, std::string_view name);

} // namespace jindou::actors::http
