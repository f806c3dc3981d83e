#pragma once

#include <cstddef>
#include <string>
#include <string_view>

/// The parser for JSON from clients and back ends: HTTP request bodies and
/// JSON-RPC texts. It accepts the same input as Go's parser, which the clients
/// of v2 rely on. Unpaired surrogates and invalid UTF-8 become U+FFFD. A number
/// can have any size, so the code that uses a value must check its range.
namespace jindou::wire {

/// Receives the parts of a JSON value in the order of the input. A string
/// argument is valid only until the callback returns. A callback returns false
/// to stop the parser. By default, it ignores its part.
class json_listener {
public:
  virtual ~json_listener() = default;

  virtual bool null() {
    return true;
  }

  virtual bool truth(bool /*x*/) {
    return true;
  }

  /// `digits` is the number exactly as it is written in the input.
  virtual bool number(std::string_view /*digits*/) {
    return true;
  }

  virtual bool text(std::string_view /*x*/) {
    return true;
  }

  virtual bool begin_object() {
    return true;
  }

  /// Receives the name of an object member, before its value.
  virtual bool name(std::string_view /*x*/) {
    return true;
  }

  virtual bool begin_array() {
    return true;
  }

  /// Called at the end of the innermost object or array.
  virtual bool end() {
    return true;
  }
};

/// The maximum nesting depth, which is the same as in Go. The parser needs one
/// bit of memory per level.
constexpr std::size_t json_depth_max = 10'000;

struct json_extent {
  enum class verdict : unsigned char {
    good,
    malformed,
    too_deep,
    /// A callback of the listener returned false.
    stopped,
  };
  json_extent::verdict is = verdict::malformed;
  /// The offset of the end of the value, or the offset of the error.
  std::size_t at = 0;
};

/// Appends the Unicode character `code`.
void append_utf8(std::string& to, unsigned code);

/// Parses the first JSON value of `text` and passes its parts to the listener.
/// Any input after that value is ignored.
json_extent read_json(std::string_view text, json_listener& to);

/// The white space of JSON.
constexpr std::string_view json_blanks = " \t\r\n";

/// Parses `text`. Returns true if only white space surrounds its one value.
bool is_one_json_value(std::string_view text, json_listener& to);

/// A listener that makes a value from a whole text. Several of them can share
/// one run of the parser.
template <class T>
class text_reader : public json_listener {
public:
  /// Returns the value, after the parser has returned `read` for `text`.
  virtual T finish(std::string_view text, json_extent read) = 0;
};

/// Parses `text` for one reader.
template <class T>
T read_with(text_reader<T>&& reader, std::string_view text) {
  return reader.finish(text, read_json(text, reader));
}

} // namespace jindou::wire
