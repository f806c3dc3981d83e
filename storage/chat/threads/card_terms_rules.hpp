#pragma once

#include "messages/chat/threads/card_state.hpp"
#include "storage/chat/threads/card_rules.hpp"

#include <optional>

/// The parts of `card_rules.hpp` that feature level 9 has added.
namespace jindou::storage {

bool has_card_terms(state& in);

/// Like `digests_of_card`. From level 9 on, the payload also covers the links.
std::optional<card_digests> digests_at_level(state& in,
                                             const command::append_message& x);

/// Stores the `card_edit_row` of the edit that has made `card`.
void store_edit_of_card(state& in, const channel& of, const message_version& x,
                        const card_state& card);

/// Returns the terms of a card. One from before level 9 gets them from its
/// current record, and `card` then covers its links too.
result<keyed::card_terms_row> load_terms(state& in, channel& of,
                                         message_seq seq, card_state& card);

/// Judges a press that names its version.
result<press_judgement> judge_named_version(state& in, const channel& of,
                                            const command::append_message& x,
                                            const card_state& card);

} // namespace jindou::storage
