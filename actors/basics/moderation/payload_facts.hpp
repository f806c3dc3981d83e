#pragma once

#include "messages/wire/json/json_reader.hpp"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::moderation {

/// What the rules of `[moderation]` need to know of a payload. Without
/// `auth.strict-payloads`, a payload can be ambiguous. It is then read as the
/// lenient parsers of the SDKs read it.
struct payload_facts {
  /// The last member `type`, if it can be read as a number.
  std::optional<std::uint16_t> type;
  /// True if `entities`, `mention` or `reply` has a shape that an SDK does not
  /// expect. The payload that a reply quotes counts too.
  bool has_bad_shape = false;
  bool mentions_all = false;
  /// All strings in `content` and in the options of a poll. A payload that is
  /// UTF-8 but no JSON object counts as its own content, because apps show it
  /// as text.
  std::string content;
  /// The member `name`, which is the name of a file.
  std::string name;
  /// The texts, file names and authors' names in `reply`, at any depth. The
  /// sender can write anything there, and apps show it.
  std::vector<std::string> quoted;
};

/// Parses a client's payload. Pure.
payload_facts facts_of_payload(std::string_view payload);

/// Returns the reader of `facts_of_payload`.
std::unique_ptr<wire::text_reader<payload_facts>> fact_reader();

} // namespace jindou::moderation
