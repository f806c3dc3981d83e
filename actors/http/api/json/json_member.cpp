#include "actors/http/api/json/json_member.hpp"

#include "actors/http/api/json/json_text.hpp"
#include "messages/basics/text_encoding.hpp"
#include "messages/wire/json_reader.hpp"

#include <utility>

namespace jindou::actors::http {

namespace {

/// A parser listener that copies the value of one top-level member as compact
/// JSON. If the member name is empty, it copies the whole document.
class json_copier final : public wire::json_listener {
public:
  explicit json_copier(std::string_view member)
      : member_(member), copies_(member.empty()) {
    // nop
  }

  std::string copy_of(std::string_view json) {
    auto read = wire::read_json(json, *this);
    if (read.is != wire::json_extent::verdict::good || out_ == "null")
      return {};
    return std::move(out_);
  }

  bool null() override {
    // As in Go, a null does not replace an earlier value of the member.
    return std::exchange(begins_, false) || add("null");
  }

  bool truth(bool x) override {
    return add(x ? "true" : "false");
  }

  bool number(std::string_view digits) override {
    return add(digits);
  }

  bool text(std::string_view x) override {
    return !copies_ || add(json_text(x));
  }

  bool begin_object() override {
    ends_ += '}';
    return add("{");
  }

  bool name(std::string_view x) override {
    if (!is_outside())
      return !copies_ || add(json_text(x) + ':');
    copies_ = lower_case(x) == member_;
    begins_ = copies_;
    return true;
  }

  bool begin_array() override {
    ends_ += ']';
    return add("[");
  }

  bool end() override {
    if (copies_ && !is_outside())
      out_ += ends_.back();
    ends_.pop_back();
    return true;
  }

private:
  bool is_outside() const {
    return !member_.empty() && ends_.size() == 1;
  }

  bool add(std::string_view token) {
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

  std::string_view member_;
  bool copies_;
  // True if the next token is the first of a value of the member.
  bool begins_ = false;
  // The closing brackets of the objects and arrays that are still open.
  std::string ends_;
  std::string out_;
};

} // namespace

std::string compact_json(std::string_view json) {
  return json_member(json, {});
}

std::string json_member(std::string_view object, std::string_view name) {
  return json_copier{name}.copy_of(object);
}

} // namespace jindou::actors::http
