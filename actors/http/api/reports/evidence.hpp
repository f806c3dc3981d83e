#pragma once

#include "actors/node_api/reports/report.hpp"
#include "messages/pools/views.hpp"
#include "messages/tables/social_tables.hpp"

#include <cstddef>

/// Makes the copies that a report keeps. Pure.
namespace jindou::actors::http {

/// Copies a message of `channel`. It cuts a long payload between two
/// characters, but finds the keys of files in the whole payload.
copied_message copy_as_evidence(const stored_message& x,
                                const channel_key& channel,
                                std::size_t payload_bytes_max);

/// Returns the first keys in a message that were not made for `channel`. They
/// belong into the evidence only if they were forwarded to it.
std::vector<std::string> foreign_file_keys_in(const stored_message& x,
                                              const channel_key& channel);

copied_profile copy_as_evidence(const keyed::profile_row& x);

} // namespace jindou::actors::http
