#include "actors/http/api/json/json_body.hpp"

#include "actors/http/api/json/json_member.hpp"
#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/text_encoding.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <utility>

namespace jindou::actors::http {

/// A value of a body.
struct json_value {
  enum class kind : std::uint8_t { null, truth, number, text, array, object };

  /// Null reads as the zero of every kind.
  bool fits(kind wanted) const {
    return is == wanted || is == kind::null;
  }

  bool operator==(const json_value&) const = default;

  kind is = kind::null;
  /// Of a field, in lower case.
  std::string name;
  /// Of a number, its digits. Of an object named `payload`, its compact JSON.
  std::string text;
  std::vector<json_value> items;
};

struct json_fields::document {
  std::string_view text;
  json_value root;
  json_value absent;
  std::string fault;
  std::optional<std::string> user;
  on_conflict rule = on_conflict::reject;
};

namespace {

using json_kind = json_value::kind;

/// No field that is read lies deeper; what does is passed over.
constexpr std::size_t depth_max = 16;

/// Builds the value of a body.
class builder final : public wire::json_listener {
public:
  builder(json_value& root, std::size_t values_max)
      : root_(root), values_max_(values_max) {
    // nop
  }

  bool null() override {
    if (payload_.is_open())
      payload_.null();
    return add(json_kind::null);
  }

  bool truth(bool x) override {
    if (payload_.is_open())
      payload_.truth(x);
    return add(json_kind::truth, x ? "true" : "false");
  }

  bool number(std::string_view digits) override {
    if (payload_.is_open())
      payload_.number(digits);
    return add(json_kind::number, digits);
  }

  bool text(std::string_view x) override {
    if (payload_.is_open())
      payload_.text(x);
    return add(json_kind::text, x);
  }

  bool begin_object() override {
    if (payload_.is_open() || (name_ == "payload" && depth_ < depth_max))
      payload_.begin_object();
    return add(json_kind::object);
  }

  bool name(std::string_view x) override {
    if (payload_.is_open())
      payload_.name(x);
    name_ = lower_case(x);
    return true;
  }

  bool begin_array() override {
    if (payload_.is_open())
      payload_.begin_array();
    return add(json_kind::array);
  }

  bool end() override {
    if (payload_.is_open() && payload_.end() && !payload_.is_open())
      open_.back()->text = payload_.take();
    if (--depth_ < depth_max)
      open_.pop_back();
    return true;
  }

private:
  bool add(json_kind is, std::string_view content = {}) {
    auto opens = is == json_kind::array || is == json_kind::object;
    if (depth_ < depth_max) {
      auto& x = open_.empty() ? root_ : open_.back()->items.emplace_back();
      x.is = is;
      x.name.swap(name_);
      x.text = content;
      if (opens)
        open_.push_back(&x);
    }
    if (opens)
      ++depth_;
    return ++values_ <= values_max_;
  }

  json_value& root_;
  std::size_t values_max_;
  std::vector<json_value*> open_;
  std::size_t depth_ = 0;
  std::string name_;
  std::size_t values_ = 0;
  /// The tree loses the case of names and what is nested deeply.
  json_copier payload_{{}};
};

} // namespace

json_fields::json_fields(std::string_view body, on_conflict rule,
                         std::size_t values_max)
    : body_(std::make_shared<document>()), object_(&body_->root) {
  using verdict = wire::json_extent::verdict;
  body_->text = body;
  body_->rule = rule;
  builder to{body_->root, values_max};
  auto read = wire::read_json(body, to);
  if (read.is == verdict::stopped)
    body_->fault
      = "the body has more than " + std::to_string(values_max) + " values";
  else if (read.is == verdict::too_deep)
    body_->fault = "the body is nested too deeply";
  else if (read.is != verdict::good)
    body_->fault = "the body is not JSON: see byte " + std::to_string(read.at);
}

std::string json_fields::text(std::string_view name, std::size_t bytes_max) {
  const auto& x = find(name);
  expect(x.fits(json_kind::text), name, "must be a string");
  return expect(x.text.size() <= bytes_max, name, "is too long") ? x.text : "";
}

std::optional<std::string> json_fields::optional_text(std::string_view name,
                                                      std::size_t bytes_max) {
  if (find(name).is == json_kind::null)
    return std::nullopt;
  return text(name, bytes_max);
}

std::string json_fields::name(std::string_view name) {
  auto found = text(name, limits::name_bytes_max);
  if (!expect(is_storable(found), name, "must not contain a NUL"))
    found.clear();
  return found;
}

void json_fields::act_for(std::string uid) {
  body_->user = std::move(uid);
}

bool json_fields::is_from_user() const {
  return body_->user.has_value();
}

std::string json_fields::user(std::string_view name) {
  return body_->user ? *body_->user : this->name(name);
}

std::int64_t json_fields::number(std::string_view name, std::int64_t min,
                                 std::int64_t max) {
  return min == 0 && max == 1 ? flag_of(name, min, max)
                              : number_of(find(name), name, min, max);
}

std::int64_t json_fields::id(std::string_view name) {
  return id_of(find(name), name, 0);
}

std::vector<std::int64_t> json_fields::ids(std::string_view name) {
  const auto& all = array_of(find(name), name);
  std::vector<std::int64_t> out;
  out.reserve(all.size());
  for (const auto& x : all)
    out.push_back(id_of(x, name, INT64_MIN));
  return out;
}

bool json_fields::flag(std::string_view name) {
  return flag_of(name, INT64_MIN, INT64_MAX) == 1;
}

std::optional<bool> json_fields::optional_flag(std::string_view name) {
  if (find(name).is == json_kind::null)
    return std::nullopt;
  return flag(name);
}

std::vector<std::string> json_fields::names(std::string_view name) {
  return names_of(find(name), name);
}

std::optional<std::vector<std::string>>
json_fields::exact_names(std::string_view name) {
  const auto& x = find(name);
  if (x.is == json_kind::null)
    return std::nullopt;
  auto res = names_of(x, name);
  res.resize(x.items.size());
  return res;
}

std::vector<std::string> json_fields::as_names() {
  return names_of(*object_, "body");
}

std::vector<std::int64_t> json_fields::numbers(std::string_view name,
                                               std::int64_t min,
                                               std::int64_t max) {
  std::vector<std::int64_t> out;
  for (const auto& x : array_of(find(name), name))
    out.push_back(number_of(x, name, min, max));
  return out;
}

std::vector<json_fields> json_fields::objects(std::string_view name) {
  std::vector<json_fields> out;
  for (const auto& x : array_of(find(name), name))
    out.push_back(at(x));
  return out;
}

std::string json_fields::bytes(std::string_view name, std::size_t bytes_max) {
  auto coded = text(name, limits::http_body_bytes_max);
  std::string out(wire::base64_bytes_max(coded.size()), '\0');
  auto size
    = wire::base64_decode(coded, reinterpret_cast<std::byte*>(out.data()));
  expect(size.has_value(), name, "is not base64");
  out.resize(size.value_or(0));
  if (!expect(out.size() <= bytes_max, name, "is too long"))
    out.clear();
  return out;
}

std::string json_fields::payload(std::size_t bytes_max) {
  constexpr std::string_view name = "payload";
  const auto& x = find(name);
  if (x.is != json_kind::object)
    return bytes(name, bytes_max);
  return expect(x.text.size() <= bytes_max, name, "is too long") ? x.text : "";
}

std::string json_fields::json(std::string_view name, std::size_t bytes_max) {
  auto given = find(name).is != json_kind::null;
  auto out = given ? json_member(body_->text, name) : "";
  if (!expect(out.size() <= bytes_max, name, "is too long"))
    out.clear();
  return out;
}

json_fields json_fields::object(std::string_view name) {
  const auto& x = find(name);
  expect(x.fits(json_kind::object), name, "must be an object");
  return at(x);
}

std::vector<json_fields::member> json_fields::members() const {
  std::vector<member> res;
  res.reserve(object_->items.size());
  for (const auto& x : object_->items) {
    std::uint64_t size = x.is == json_kind::array ? x.items.size() : 0;
    if (x.is == json_kind::text)
      size = x.text.size();
    else if (x.is == json_kind::number)
      size = leading_number<std::uint64_t>(x.text).value_or(0);
    res.push_back({x.name, size});
  }
  return res;
}

std::vector<std::string_view> json_fields::filled_names() const {
  std::vector<std::string_view> res;
  for (const auto& x : object_->items) {
    const auto is_zero
      = x.is != json_kind::text && (x.text == "0" || x.text == "false");
    if (!x.items.empty() || (!x.text.empty() && !is_zero))
      res.emplace_back(x.name);
  }
  return res;
}

void json_fields::refuse_if(bool wrong, std::string_view why) {
  if (wrong && good())
    body_->fault = why;
}

bool json_fields::skip_fault() {
  return !std::exchange(body_->fault, {}).empty();
}

bool json_fields::good() const {
  return body_->fault.empty();
}

api_error json_fields::error() const {
  return invalid_request(body_->fault);
}

json_fields json_fields::at(const json_value& x) const {
  auto inner = *this;
  inner.object_ = &x;
  return inner;
}

/// In Go null leaves a field as it is.
const json_value& json_fields::find(std::string_view name) {
  refuse_if(!object_->fits(json_kind::object), "an object is expected");
  const json_value* last = nullptr;
  for (const auto& x : object_->items) {
    if (x.name != name || x.is == json_kind::null)
      continue;
    if (last != nullptr && body_->rule == on_conflict::reject)
      expect(x == *last, name,
             "has two different values (letter case is ignored)");
    last = &x;
  }
  return good() && last != nullptr ? *last : body_->absent;
}

/// Says whether the body is still good.
bool json_fields::expect(bool right, std::string_view name,
                         std::string_view otherwise) {
  if (!right && good())
    body_->fault.append("field ").append(name).append(" ").append(otherwise);
  return good();
}

const std::vector<json_value>& json_fields::array_of(const json_value& x,
                                                     std::string_view name) {
  expect(x.fits(json_kind::array), name, "must be an array");
  return good() ? x.items : body_->absent.items;
}

std::vector<std::string> json_fields::names_of(const json_value& x,
                                               std::string_view name) {
  std::vector<std::string> out;
  out.reserve(x.items.size());
  for (const auto& one : array_of(x, name)) {
    if (!expect(one.fits(json_kind::text) && is_storable(one.text), name,
                "must hold strings that can be stored"))
      return {};
    if (!is_blank(one.text))
      out.push_back(one.text);
  }
  return out;
}

std::int64_t json_fields::number_of(const json_value& x, std::string_view name,
                                    std::int64_t min, std::int64_t max) {
  if (x.is == json_kind::null)
    return 0;
  const auto read = parse_number<std::int64_t>(x.text);
  expect(x.is == json_kind::number && read, name, "must be a whole number");
  const auto n = read.value_or(0);
  return expect(n >= min && n <= max, name, "is out of range") ? n : 0;
}

std::int64_t json_fields::flag_of(std::string_view name, std::int64_t min,
                                  std::int64_t max) {
  const auto& x = find(name);
  if (x.is == json_kind::truth)
    return x.text == "true" ? 1 : 0;
  return number_of(x, name, min, max);
}

std::int64_t json_fields::id_of(const json_value& x, std::string_view name,
                                std::int64_t min) {
  if (x.is == json_kind::text)
    return number_of({json_kind::number, {}, x.text, {}}, name, min, INT64_MAX);
  return number_of(x, name, min, INT64_MAX);
}

} // namespace jindou::actors::http
