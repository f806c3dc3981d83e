#pragma once

#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/entries/record.hpp"

#include <cstdint>
#include <string_view>

namespace jindou::test {

/// A command code that only tests use. It has no row in the table of commands,
/// so it needs the newest feature level. No replica can decode it, so it
/// changes nothing.
constexpr command::op newest_op{255};

/// Returns a log record of `newest_op` with this body.
inline byte_vector newest_command(std::string_view body) {
  byte_vector res(record::head_bytes);
  append_text(res, body);
  record::stamp(res, {.kind = record::kind::command,
                      .op = static_cast<std::uint8_t>(newest_op)});
  return res;
}

} // namespace jindou::test
