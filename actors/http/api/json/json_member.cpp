#include "actors/http/api/json/json_member.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/text/text_encoding.hpp"

#include <utility>

namespace jindou::actors::http {

bool json_copier::null() {
  // As in Go, a null does not replace an earlier value of the member.
  return std::exchange(begins_, false) || add("null");
}

bool json_copier::truth(bool x) {
  return add(x ? "true" : "false");
}

bool json_copier::number(std::string_view digits) {
  return add(digits);
}

bool json_copier::text(std::string_view x) {
  return !copies_ || add(json_text(x));
}

bool json_copier::begin_object() {
  ends_ += '}';
  return add("{");
}

bool json_copier::name(std::string_view x) {
  if (!is_outside())
    return !copies_ || add(json_text(x) + ':');
  copies_ = lower_case(x) == member_;
  begins_ = copies_;
  return true;
}

bool json_copier::begin_array() {
  ends_ += ']';
  return add("[");
}

bool json_copier::end() {
  if (copies_ && !is_outside())
    out_ += ends_.back();
  ends_.pop_back();
  return true;
}

bool json_copier::add(std::string_view token) {
  if (!copies_)
    return true;
  if (std::exchange(begins_, false))
    out_.clear();
  auto last = out_.empty() ? ':' : out_.back();
  if (last != ':' && last != '[' && last != '{')
    out_ += ',';
  out_ += token;
  return true;
}

std::string compact_json(std::string_view json) {
  return json_member(json, {});
}

std::string json_member(std::string_view object, std::string_view name) {
  json_copier copier{name};
  if (wire::read_json(object, copier).is != wire::json_extent::verdict::good)
    return {};
  auto res = copier.take();
  if (res == "null")
    res.clear();
  return res;
}

} // namespace jindou::actors::http
