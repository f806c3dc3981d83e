#pragma once

#include "actors/inspection/request.hpp"
#include "actors/inspection/table.hpp"
#include "messages/basics/result.hpp"

#include <cstdint>
#include <string>
#include <string_view>

/// The one question and the one answer between a shell and a node: JSON texts,
/// so that both may be of different versions. Who reads one passes over members
/// that he does not know; a meaning that changes takes the next version.
namespace jindou::actors::inspection {

constexpr std::uint32_t envelope_version = 1;

/// Longest question; far above what a line of a shell needs.
constexpr std::size_t question_bytes_max = 16'384;

/// A line as it was typed, and who typed it.
struct question {
  std::uint32_t version = envelope_version;
  std::string secret;
  std::string who;
  std::string line;
  /// Asks what the last word of `line` may become, instead of giving a command.
  bool complete = false;
};

std::string encode(const question& x);

/// Errors: what is wrong with it, for people.
result<question, std::string> decode_question(std::string_view text);

std::string encode(const table& x);

/// The table of a command that could not be done.
std::string encode_failure(std::string why);

/// Errors: what is wrong with it, for people.
result<table, std::string> decode_table(std::string_view text);

} // namespace jindou::actors::inspection
