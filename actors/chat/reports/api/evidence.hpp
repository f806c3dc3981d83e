#pragma once

#include "actors/chat/reports/report.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <set>
#include <string>
#include <vector>

/// Makes the copies that a report keeps. Pure.
namespace jindou::actors::http {

/// Copies a message without its files. It cuts a long payload between two
/// characters, and then also keeps the text that users see.
copied_message copy_as_evidence(const stored_message& x,
                                std::size_t payload_bytes_max,
                                std::size_t text_bytes_max);

/// Returns the keys that the whole payload names. Those that clients show come
/// first, so that no other keys can displace them.
std::vector<std::string> named_file_keys(const stored_message& x);

/// Returns the keys that the evidence of a message keeps. `known` are the files
/// of its chat. With any other key, a user could make a moderator open any
/// file.
std::vector<std::string> evidence_keys(std::vector<std::string> named,
                                       const std::set<std::string>& known);

/// True if `copy` has a message, an edit, a recall or a profile that `old`
/// lacks.
bool adds_evidence(const evidence_copy& copy, const report_evidence& old);

} // namespace jindou::actors::http
