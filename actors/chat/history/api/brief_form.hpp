#pragma once

#include "actors/http/api/json/json_body.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

/// Short forms of large payloads and of many reactions. Pure.
namespace jindou::actors::http {

/// From which size a request wants the short forms.
struct brief_form {
  /// The request field `preview_bytes`.
  std::size_t payload_bytes_max = SIZE_MAX;
  /// The request field `reactions_max`.
  std::size_t reactions_max = SIZE_MAX;
  /// The user whose reaction the counts mark. It can be empty.
  std::string reader = {};
};

/// Reads `reactions_max`.
brief_form read_reactions_form(json_fields& x, std::string reader);

/// Reads `reactions_max` and `preview_bytes`.
brief_form read_preview_form(json_fields& x, std::string reader);

/// Returns a JSON object with the `type` of `payload` and the beginning of its
/// `content`. Shape: it has at most `bytes_max` bytes, which is at least 64.
std::string preview_of(std::string_view payload, std::size_t bytes_max);

} // namespace jindou::actors::http
