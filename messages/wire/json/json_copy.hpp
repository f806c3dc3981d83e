#pragma once

#include "messages/wire/json/json_reader.hpp"

#include <string>
#include <string_view>
#include <utility>

namespace jindou::wire {

/// Writes the JSON value that it receives as text without white space. Members
/// keep their order, also those with equal names, and numbers keep their
/// digits.
class json_copy final : public json_listener {
public:
  bool null() override;
  bool truth(bool x) override;
  bool number(std::string_view digits) override;
  bool text(std::string_view x) override;
  bool begin_object() override;
  bool name(std::string_view x) override;
  bool begin_array() override;
  bool end() override;

  /// True inside an object or an array.
  bool is_open() const {
    return !closers_.empty();
  }

  /// Returns the text, and makes this object ready for another value.
  std::string take() {
    return std::exchange(text_, {});
  }

private:
  bool add(std::string_view part);

  std::string text_;
  /// The closing bracket of each open object or array.
  std::string closers_;
};

} // namespace jindou::wire
