#include "storage/chat/threads/card_terms_rules.hpp"

#include "messages/basics/try.hpp"
#include "messages/chat/threads/card_terms.hpp"
#include "storage/chat/history/revision_reads.hpp"

#include <utility>

namespace jindou::storage {

using keyed::card_terms_row;

bool has_card_terms(state& in) {
  return in.mark().feature_level >= ninth_feature_level;
}

std::optional<card_digests> digests_at_level(state& in,
                                             const command::append_message& x) {
  auto res = digests_of_card(x);
  if (res && has_card_terms(in))
    res->payload = res->payload_with_links();
  return res;
}

void store_edit_of_card(state& in, const channel& of, const message_version& x,
                        const card_state& card) {
  in.rows().put(keyed::card_edit_row{of.row.key, x.seq, x.version,
                                     static_cast<std::uint32_t>(x.time),
                                     card.quote});
}

result<card_terms_row> load_terms(state& in, channel& of, message_seq seq,
                                  card_state& card) {
  card_terms_row res{of.row.key, seq};
  if (!has_card_terms(in))
    return res;
  TRY(stored, in.rows().find<card_terms_row>(of.row.key, seq));
  if (stored)
    return *std::move(stored);
  TRY(bytes, current_record(in, of, seq));
  TRY(revision, in.rows().find<revision_row>(of.row.chan_no, seq));
  const auto message = bytes ? intact_message(*bytes) : std::nullopt;
  if (const auto now
      = message ? digests_at_level(in, *message) : std::nullopt) {
    card.payload = now->payload;
    res.pressers = encode_pressers(message->payload);
  }
  if (revision)
    store_edit_of_card(in, of, {seq, revision->version, revision->updated},
                       card);
  res.ended_version = card.version;
  in.rows().put(res);
  return res;
}

result<press_judgement> judge_named_version(state& in, const channel& of,
                                            const command::append_message& x,
                                            const card_state& card) {
  const auto res = card.judge(x.reply.choice, x.details, {});
  if (!has_card_terms(in) || x.details.card_version == 0
      || !is_valid(res.verdict))
    return res;
  TRY(edit,
      in.rows().find<keyed::card_edit_row>(
        of.row.key, message_seq{x.reply.parent_seq}, x.details.card_version));
  return edit && has_seen_lost_edit(card, x.reply.choice, x.details, *edit)
           ? press_judgement{press_verdict::card_changed}
           : res;
}

} // namespace jindou::storage
