#include "messages/wire/json/json_copy.hpp"

#include "messages/wire/json/json_text.hpp"

namespace jindou::wire {

bool json_copy::null() {
  return add("null");
}

bool json_copy::truth(bool x) {
  return add(x ? "true" : "false");
}

bool json_copy::number(std::string_view digits) {
  return add(digits);
}

bool json_copy::text(std::string_view x) {
  return add(json_string(x));
}

bool json_copy::begin_object() {
  closers_ += '}';
  return add("{");
}

bool json_copy::name(std::string_view x) {
  return add(json_string(x) + ':');
}

bool json_copy::begin_array() {
  closers_ += ']';
  return add("[");
}

bool json_copy::end() {
  text_ += closers_.back();
  closers_.pop_back();
  return true;
}

bool json_copy::add(std::string_view part) {
  constexpr std::string_view no_comma_after = "{[:";
  if (!text_.empty()
      && no_comma_after.find(text_.back()) == std::string_view::npos)
    text_ += ',';
  text_ += part;
  return true;
}

} // namespace jindou::wire
