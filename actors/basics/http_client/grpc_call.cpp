#include "actors/basics/http_client/grpc_call.hpp"

#include "actors/basics/net/trimmed.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>

namespace jindou::actors::outbound {

namespace {

/// A message begins with a byte for compression and a big-endian length.
constexpr std::size_t grpc_prefix_bytes = 5;

/// The lowest three bits of a protobuf key say how the value is encoded.
constexpr std::uint64_t wire_varint = 0, wire_fixed64 = 1, wire_bytes = 2,
                        wire_fixed32 = 5;

struct grpc_code {
  const char* name;
  unsigned status;
};

/// The index is the value of `grpc-status`. A code that says nothing about the
/// events has a status that `is_outage` knows, so no message is skipped for it.
constexpr std::array<grpc_code, 17> grpc_codes{{
  {"OK", 200},
  {"CANCELLED", 503},
  {"UNKNOWN", 500},
  {"INVALID_ARGUMENT", 400},
  {"DEADLINE_EXCEEDED", 504},
  {"NOT_FOUND", 404},
  {"ALREADY_EXISTS", 409},
  {"PERMISSION_DENIED", 403},
  {"RESOURCE_EXHAUSTED", 429},
  {"FAILED_PRECONDITION", 400},
  {"ABORTED", 409},
  {"OUT_OF_RANGE", 400},
  {"UNIMPLEMENTED", 502},
  {"INTERNAL", 500},
  {"UNAVAILABLE", 503},
  {"DATA_LOSS", 500},
  {"UNAUTHENTICATED", 401},
}};
constexpr unsigned code_unknown = 2, code_resource_exhausted = 8,
                   code_out_of_range = 11;

/// RESOURCE_EXHAUSTED also means "busy", so only the text shows that a request
/// was too large. These are the texts of the libraries for Go, C and Node.js,
/// for Java, for .NET and for Rust.
constexpr std::array<std::string_view, 4> size_limit_texts{
  "larger than max", "exceeds maximum size", "maximum configured message size",
  "length too large"};

bool names_size_limit(std::string_view message) {
  std::string text;
  text.reserve(message.size());
  // Some libraries also percent-encode spaces.
  while (!message.empty()) {
    auto escaped = message.starts_with("%20");
    text += escaped ? ' ' : message.front();
    message.remove_prefix(escaped ? 3 : 1);
  }
  return std::ranges::any_of(size_limit_texts, [&](std::string_view x) {
    return text.find(x) != std::string::npos;
  });
}

void append_field(std::string& to, unsigned number, std::string_view value) {
  to += static_cast<char>((number << 3) | wire_bytes);
  auto size = value.size();
  for (; size >= 0x80; size >>= 7)
    to += static_cast<char>(size | 0x80);
  to += static_cast<char>(size);
  to += value;
}

std::optional<std::uint64_t> take_varint(std::string_view& from) {
  std::uint64_t res = 0;
  for (unsigned shift = 0; shift < 64 && !from.empty(); shift += 7) {
    const std::uint64_t byte = static_cast<std::uint8_t>(from.front());
    from.remove_prefix(1);
    res |= (byte & 0x7f) << shift;
    if (byte < 0x80)
      return res;
  }
  return std::nullopt;
}

/// Removes the value of a field from `from`. Returns it if it is a varint, 0
/// for other types, and nothing if it is invalid.
std::optional<std::uint64_t> take_value(std::string_view& from,
                                        std::uint64_t type) {
  if (type == wire_varint)
    return take_varint(from);
  std::optional<std::uint64_t> size;
  if (type == wire_bytes)
    size = take_varint(from);
  else if (type == wire_fixed64 || type == wire_fixed32)
    size = type == wire_fixed64 ? 8 : 4;
  if (!size || *size > from.size())
    return std::nullopt;
  from.remove_prefix(*size);
  return 0;
}

/// Returns true if `EventResp.status` is `Success`, or nothing unless `body` is
/// one uncompressed protobuf message. A missing field means `Error`.
std::optional<bool> is_success(std::string_view body) {
  constexpr std::uint64_t status_key = (1 << 3) | wire_varint;
  if (body.size() < grpc_prefix_bytes || body.front() != 0)
    return std::nullopt;
  std::size_t size = 0;
  for (auto byte : body.substr(1, 4))
    size = (size << 8) | static_cast<std::uint8_t>(byte);
  body.remove_prefix(grpc_prefix_bytes);
  if (size != body.size())
    return std::nullopt;
  auto res = false;
  while (!body.empty()) {
    auto key = take_varint(body);
    if (!key)
      return std::nullopt;
    auto value = take_value(body, *key & 7);
    if (!value)
      return std::nullopt;
    if (*key == status_key)
      res = *value == 1;
  }
  return res;
}

response result_of_message(std::string_view body) {
  if (body.empty())
    return {.status = 500, .grpc_result = "gRPC response without EventResp"};
  auto success = is_success(body);
  if (!success)
    return {.status = 502, .grpc_result = "gRPC response is no EventResp"};
  if (!*success)
    return {.status = 500, .grpc_result = "EventResp.status is not Success"};
  return {.status = 200};
}

} // namespace

std::string grpc_request_body(std::string_view event, std::string_view json) {
  std::string res(grpc_prefix_bytes, '\0');
  append_field(res, 1, event);
  append_field(res, 2, json);
  auto size = res.size() - grpc_prefix_bytes;
  for (auto i = grpc_prefix_bytes - 1; i > 0; --i, size >>= 8)
    res[i] = static_cast<char>(size);
  return res;
}

void grpc_response::add_header(std::string_view line) {
  line = line.substr(0, line.find_first_of("\r\n"));
  auto colon = line.find(':');
  if (colon == std::string_view::npos)
    return;
  // HTTP/2 allows only names in lower case.
  auto name = line.substr(0, colon);
  auto value = trimmed(line.substr(colon + 1));
  if (name == "grpc-message")
    names_size_limit_ = names_size_limit(value);
  if (name != "grpc-status")
    return;
  const auto code = parse_number<unsigned>(value);
  code_ = code && *code < grpc_codes.size() ? *code : code_unknown;
}

std::optional<response> grpc_response::result(unsigned http_status,
                                              std::string_view body) const {
  if (auto code = code_.value_or(0); code != 0) {
    auto [name, status] = grpc_codes[code];
    auto text = "gRPC status " + std::to_string(code) + " (" + name + ')';
    if (names_size_limit_
        && (code == code_resource_exhausted || code == code_out_of_range))
      return response{.status = 413,
                      .grpc_result = text + ", the request is too large"};
    return response{.status = status, .grpc_result = std::move(text)};
  }
  // This comes from a proxy or a web server, and not from the back end.
  if (http_status != 0 && http_status != 200)
    return response{.status = http_status == 413 ? 413U : 502U,
                    .grpc_result = "HTTP status " + std::to_string(http_status)
                                   + " instead of a gRPC response"};
  if (!code_)
    return std::nullopt;
  return result_of_message(body);
}

/// A server in Go ends a call early if it lacks the method, or if the request
/// is too large. It knows the size only from the body, and a body that fits
/// into the first flow control window of HTTP/2 is then already sent.
response grpc_response::result_of_early_end() const {
  constexpr std::size_t window_bytes = 65'535;
  std::string text = "the gRPC server did not read the request";
  if (request_bytes_ <= window_bytes)
    return {.failure = text + ". Check that it has wkhook.WebhookService"};
  return {.status = 413, .grpc_result = text + ", which is probably too large"};
}

} // namespace jindou::actors::outbound
