#include "actors/http/api/json_body.hpp"

#include "messages/limits.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/json_reader.hpp"

#include <nlohmann/json.hpp>

#include <charconv>

namespace jindou::actors::http {

namespace {

using nlohmann::json;

/// No field that is read lies deeper; what does is passed over.
constexpr std::size_t depth_max = 16;
constexpr std::size_t values_max = 250'000;

/// A number as fields have it; one that is not whole, or too large, stays a
/// number, which is all that anybody wants to know of it.
json number_of(std::string_view digits) {
  std::int64_t x = 0;
  auto end = digits.data() + digits.size();
  auto [at, bad] = std::from_chars(digits.data(), end, x);
  return bad == std::errc{} && at == end ? json(x) : json(0.5);
}

/// Builds the value of a body.
class builder final : public wire::json_listener {
public:
  bool null() override {
    // In Go null leaves a field as it is.
    return open_.empty() || !open_.back()->is_object() ? add(nullptr) : count();
  }

  bool truth(bool x) override {
    return add(x);
  }

  bool number(std::string_view digits) override {
    return add(number_of(digits));
  }

  bool text(std::string_view x) override {
    return add(x);
  }

  bool begin_object() override {
    return open(json::object());
  }

  bool name(std::string_view x) override {
    key_.assign(x);
    for (auto& c : key_)
      if (c >= 'A' && c <= 'Z')
        c = static_cast<char>(c - 'A' + 'a');
    return true;
  }

  bool begin_array() override {
    return open(json::array());
  }

  bool end() override {
    if (beyond_ > 0)
      --beyond_;
    else
      open_.pop_back();
    return true;
  }

  json root;

private:
  bool count() {
    return ++values_ <= values_max;
  }

  json* place(json x) {
    if (open_.empty())
      return &(root = std::move(x));
    if (open_.back()->is_array())
      return &open_.back()->emplace_back(std::move(x));
    return &((*open_.back())[key_] = std::move(x));
  }

  bool add(json x) {
    if (beyond_ == 0)
      place(std::move(x));
    return count();
  }

  bool open(json x) {
    if (beyond_ > 0 || open_.size() == depth_max)
      ++beyond_;
    else
      open_.push_back(place(std::move(x)));
    return count();
  }

  std::vector<json*> open_;
  std::size_t beyond_ = 0; // levels below `depth_max`
  std::string key_;
  std::size_t values_ = 0;
};

std::string quoted(std::string_view name) {
  return "field " + std::string{name};
}

bool storable(std::string_view text) {
  return text.size() <= limits::name_bytes_max
         && text.find('\0') == std::string_view::npos;
}

} // namespace

result<json, bad_request> parse_json(std::string_view text) {
  using verdict = wire::json_extent::verdict;
  builder to;
  auto read = wire::read_json(text, to);
  if (read.is == verdict::good)
    return std::move(to.root);
  if (read.is == verdict::stopped)
    return bad_request{"the body has more than " + std::to_string(values_max)
                       + " values"};
  if (read.is == verdict::too_deep)
    return bad_request{"the body is nested too deeply"};
  return bad_request{"the body is not JSON: see byte "
                     + std::to_string(read.at)};
}

result<std::vector<std::string>, bad_request>
parse_names(std::string_view body) {
  auto parsed = parse_json(body);
  if (!parsed)
    return parsed.error();
  json object = json::object();
  object["body"] = std::move(*parsed);
  json_fields fields{object};
  auto names = fields.names("body");
  if (!fields.good())
    return fields.error();
  return names;
}

json_fields::json_fields(const json& object) : object_(&object) {
  if (!object.is_object() && !object.is_null())
    refuse("an object is expected");
}

json_fields json_fields::of(std::string_view body, json& storage) {
  auto parsed = parse_json(body);
  if (parsed)
    storage = std::move(*parsed);
  json_fields fields{storage};
  if (!parsed)
    fields.refuse(parsed.error().text);
  return fields;
}

const json* json_fields::find(std::string_view name) {
  if (!good() || !object_->is_object())
    return nullptr;
  auto found = object_->find(name);
  return found == object_->end() || found->is_null() ? nullptr : &*found;
}

std::string json_fields::text(std::string_view name, std::size_t bytes_max) {
  auto found = find(name);
  if (!found)
    return {};
  if (!found->is_string()) {
    refuse(quoted(name) + " must be a string");
    return {};
  }
  const auto& text = found->get_ref<const std::string&>();
  if (text.size() > bytes_max) {
    refuse(quoted(name) + " is too long");
    return {};
  }
  return text;
}

std::string json_fields::name(std::string_view name) {
  auto text = this->text(name, limits::name_bytes_max);
  if (!storable(text)) {
    refuse(quoted(name) + " must not contain a NUL");
    return {};
  }
  return text;
}

std::int64_t json_fields::number(std::string_view name, std::int64_t min,
                                 std::int64_t max) {
  auto found = find(name);
  if (!found)
    return 0;
  if (!found->is_number_integer()) {
    refuse(quoted(name) + " must be a whole number");
    return 0;
  }
  auto n = found->get<std::int64_t>();
  if (n < min || n > max) {
    refuse(quoted(name) + " is out of range");
    return 0;
  }
  return n;
}

bool json_fields::flag(std::string_view name) {
  return number(name, INT64_MIN, INT64_MAX) == 1;
}

const json* json_fields::find_array(std::string_view name) {
  auto found = find(name);
  if (!found || found->is_array())
    return found;
  refuse(quoted(name) + " must be an array");
  return nullptr;
}

std::vector<std::int64_t> json_fields::numbers(std::string_view name,
                                               std::int64_t min,
                                               std::int64_t max) {
  std::vector<std::int64_t> out;
  auto found = find_array(name);
  if (!found)
    return out;
  for (const auto& x : *found) {
    json one = json::object();
    one[std::string{name}] = x;
    json_fields field{one};
    out.push_back(field.number(name, min, max));
    refuse_like(field);
  }
  return out;
}

std::vector<json_fields> json_fields::objects(std::string_view name) {
  std::vector<json_fields> out;
  auto found = find_array(name);
  if (!found)
    return out;
  for (const auto& x : *found)
    out.emplace_back(x);
  return out;
}

std::vector<std::string> json_fields::names(std::string_view name) {
  std::vector<std::string> out;
  auto found = find_array(name);
  if (!found)
    return out;
  out.reserve(found->size());
  for (const auto& x : *found) {
    if (x.is_null())
      continue;
    if (!x.is_string() || !storable(x.get_ref<const std::string&>())) {
      refuse(quoted(name) + " must hold strings that can be stored");
      return {};
    }
    if (!is_blank(x.get_ref<const std::string&>()))
      out.push_back(x.get_ref<const std::string&>());
  }
  return out;
}

std::string json_fields::bytes(std::string_view name, std::size_t bytes_max) {
  auto coded = text(name, limits::http_body_bytes_max);
  std::string out(wire::base64_bytes_max(coded.size()), '\0');
  auto size
    = wire::base64_decode(coded, reinterpret_cast<std::byte*>(out.data()));
  if (!size || *size > bytes_max) {
    refuse(quoted(name) + (size ? " is too long" : " is not base64"));
    return {};
  }
  out.resize(*size);
  return out;
}

json_fields json_fields::object(std::string_view name) {
  static const json none;
  auto found = find(name);
  if (found && !found->is_object()) {
    refuse(quoted(name) + " must be an object");
    found = nullptr;
  }
  return json_fields{found ? *found : none};
}

void json_fields::refuse(std::string text) {
  if (good())
    fault_ = std::move(text);
}

void json_fields::refuse_like(const json_fields& inner) {
  if (!inner.good())
    refuse(inner.fault_);
}

bool is_blank(std::string_view text) {
  return text.find_first_not_of(" \t\r\n\v\f") == std::string_view::npos;
}

} // namespace jindou::actors::http
