#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The wire format between the shell and a node. There is one request type
/// (`question`) and one response type (`table`). Both are JSON, so that shell
/// and node can have different versions. A reader ignores unknown fields. If
/// the meaning of a field changes, increase `envelope_version`.
namespace jindou::actors::inspection {

constexpr std::uint32_t envelope_version = 1;

/// The maximum size of an encoded request. It is far more than a command line
/// needs.
constexpr std::size_t question_bytes_max = 16'384;

/// A request from a shell: the command line, the secret and the name of the
/// caller.
struct question {
  std::uint32_t version = envelope_version;
  std::string secret;
  std::string who;
  std::string line;
  /// If true, the node returns completions for the last word of `line` and runs
  /// no command.
  bool complete = false;
  /// See `request::relayed`.
  bool relayed = false;
};

std::string encode(const question& x);

/// Parses a request from a shell.
/// Errors: a message for the operator if the request is too large, is malformed
/// or has another version.
result<question, std::string> decode_question(std::string_view text);

std::string encode(const table& x);

/// Returns an encoded response with the outcome `failed` and the message `why`.
std::string encode_failure(std::string why);

/// Parses a response from a node.
/// Errors: a message for the operator if the response is malformed.
result<table, std::string> decode_table(std::string_view text);

} // namespace jindou::actors::inspection
