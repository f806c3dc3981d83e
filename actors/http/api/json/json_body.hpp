#pragma once

#include "actors/http/api/api_error.hpp"
#include "messages/basics/result.hpp"
#include "messages/limits.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

/// JSON bodies by the rules of Go, which the back ends of v2 are used to: names
/// without regard to case, unknown ones and text behind the body ignored, null
/// like absent, numbers must be numbers. Unlike Go, it rejects two different
/// values of a field that is read. Otherwise a client could override a field
/// that a back end adds to the client's body. Pure.
namespace jindou::actors::http {

struct json_value;

/// The fields of one object of a body. The first fault of the body sticks;
/// after it everything reads as zero.
class json_fields {
public:
  /// What happens if a field that is read has two different values.
  enum class on_conflict : std::uint8_t { reject, take_last };

  /// Reads a body; null is an object without fields. Use `take_last` only for
  /// the content of a payload.
  /// Shape: at most `values_max` values, and nothing of what is nested deeper
  /// than
  ///        16 levels: what a body costs in memory is bounded.
  explicit json_fields(std::string_view body,
                       on_conflict rule = on_conflict::reject,
                       std::size_t values_max = 250'000);

  /// A text of any content up to `bytes_max`.
  std::string text(std::string_view name, std::size_t bytes_max);

  /// The same, but without a value if the field is absent.
  std::optional<std::string> optional_text(std::string_view name,
                                           std::size_t bytes_max);

  /// A name that will be stored: without NUL, at most
  /// `limits::name_bytes_max`.
  std::string name(std::string_view name);

  /// Makes `user` return `uid`, for the body of a user's own request.
  void act_for(std::string uid);

  /// True after `act_for`.
  bool is_from_user() const;

  /// The user for whom the call acts. That is the caller if it is a user.
  /// The manager names it in the field `name`.
  std::string user(std::string_view name);

  /// A whole number in `min`...`max`. One in 0...1 can be `true` or `false`.
  std::int64_t number(std::string_view name, std::int64_t min,
                      std::int64_t max);

  /// A message id, as a number or as a string of digits. Callers
  /// in JavaScript need the string, because an id does not fit into a double.
  std::int64_t id(std::string_view name);

  /// An array of such ids, of any sign.
  std::vector<std::int64_t> ids(std::string_view name);

  /// A boolean, or a whole number that is 1 for yes.
  bool flag(std::string_view name);

  /// The same, but without a value if the field is absent.
  std::optional<bool> optional_flag(std::string_view name);

  /// Names; blank ones are left out.
  std::vector<std::string> names(std::string_view name);

  /// The same, but the blank ones follow as "". It has no value if the field is
  /// absent.
  std::optional<std::vector<std::string>> exact_names(std::string_view name);

  /// Like `names`, of a body that is an array itself.
  std::vector<std::string> as_names();

  /// Whole numbers in `min`...`max`.
  std::vector<std::int64_t> numbers(std::string_view name, std::int64_t min,
                                    std::int64_t max);

  /// The fields of each object in an array.
  std::vector<json_fields> objects(std::string_view name);

  /// Bytes in base64, at most `bytes_max`.
  std::string bytes(std::string_view name, std::size_t bytes_max);

  /// The field `payload`: bytes in base64, or an object, which is returned as
  /// compact JSON with the digits of its numbers.
  std::string payload(std::size_t bytes_max);

  /// Any value as JSON, at most `bytes_max`; empty if it is absent.
  /// Shape: of the outermost object, while the text of the body lives.
  std::string json(std::string_view name, std::size_t bytes_max);

  /// The fields of an object within this one.
  json_fields object(std::string_view name);

  /// A field of this object, whether or not it is read.
  struct member {
    /// In lower case.
    std::string_view name;
    /// The value of a whole number, the bytes of a string or the elements of an
    /// array. It is 0 for other values and for a negative number.
    std::uint64_t size = 0;
  };

  /// Lists the fields of this object, with each repetition. The names are valid
  /// as long as this object.
  std::vector<member> members() const;

  /// Lists the names of the fields that are not null, false, 0, "", [] or {}.
  std::vector<std::string_view> filled_names() const;

  /// Makes `why` the fault if `wrong`, unless there is one.
  void refuse_if(bool wrong, std::string_view why);

  /// Forgets the fault, and returns true if there was one. It lets a batch
  /// continue after a bad element. Shape: the body was good before the element.
  bool skip_fault();

  bool good() const;
  api_error error() const;

private:
  struct document;

  json_fields at(const json_value& x) const;
  const json_value& find(std::string_view name);
  bool expect(bool right, std::string_view name, std::string_view otherwise);
  const std::vector<json_value>& array_of(const json_value& x,
                                          std::string_view name);
  std::vector<std::string> names_of(const json_value& x, std::string_view name);
  std::int64_t number_of(const json_value& x, std::string_view name,
                         std::int64_t min, std::int64_t max);
  std::int64_t flag_of(std::string_view name, std::int64_t min,
                       std::int64_t max);
  std::int64_t id_of(const json_value& x, std::string_view name,
                     std::int64_t min);

  std::shared_ptr<document> body_;
  const json_value* object_;
};

/// Returns what a parser makes of a body, or the first fault.
template <class T>
result<T, api_error> parse_fields(T (*parser)(json_fields&),
                                  json_fields& fields) {
  auto request = parser(fields);
  if (!fields.good())
    return fields.error();
  return request;
}

template <class T>
result<T, api_error> parse_body(T (*parser)(json_fields&),
                                std::string_view body) {
  json_fields fields{body};
  return parse_fields(parser, fields);
}

/// Says whether a name is without NUL and within `limits::name_bytes_max`.
inline bool is_storable(std::string_view name) {
  return name.size() <= limits::name_bytes_max
         && name.find('\0') == std::string_view::npos;
}

/// Says whether a text is empty or white space only.
inline bool is_blank(std::string_view text) {
  return text.find_first_not_of(" \t\r\n\v\f") == std::string_view::npos;
}

} // namespace jindou::actors::http
