#include "messages/chat/history/revision.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/history/message_details.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/sha256.hpp"

namespace jindou {

namespace {

bool is_streamed_message(const command::append_message& x) {
  return (x.setting & wire::setting::stream) != 0;
}

command::message_details details_of_edit(const command::append_message& edited,
                                         const edit_wish& wish) {
  using namespace command::detail_flags;
  command::message_details res{line_flags_of(edited)};
  res.flags |= edited.details.flags & expires;
  if (wish.keeps_presses)
    res.flags |= *wish.keeps_presses ? keeps_presses : ends_presses;
  return res;
}

} // namespace

bool is_editable(const command::append_message& x) {
  using namespace command::append_flags;
  return (x.flags & (no_persist | sync_once)) == 0 && !is_streamed_message(x);
}

std::uint64_t digest_of_edit(std::string_view request_id,
                             std::string_view payload) {
  byte_vector text;
  append_text(text, request_id);
  append_text(text, payload);
  return load_le<std::uint64_t>(wire::sha256(text).data());
}

result<command::message_edit> edit_of(const channel_key& channel,
                                      const stored_message& x, edit_wish wish) {
  command::message_edit res{channel,
                            x.seq,
                            record::peek(x.record.span()).index,
                            x.time,
                            wish.expected_version,
                            std::string{wish.request_id},
                            digest_of_edit(wish.request_id, wish.payload),
                            {}};
  auto edited = x.body;
  edited.payload = wish.payload;
  // The checksum of the first payload must not outlive that payload.
  edited.flags &= static_cast<std::uint16_t>(
    ~(command::append_flags::replaced | command::append_flags::mentions
      | command::append_flags::file_keys | command::append_flags::of_back_end));
  if (wish.is_from_back_end)
    edited.flags |= command::append_flags::no_duplicate_check;
  edited.mentions = wish.mentions;
  if (!wish.mentions.empty())
    edited.flags |= command::append_flags::mentions;
  edited.file_keys = wish.file_keys;
  if (!wish.file_keys.empty())
    edited.flags |= command::append_flags::file_keys;
  edited.put_details(details_of_edit(edited, wish));
  if (auto why = command::encode(edited, res.message); why != errc::none)
    return why;
  return res;
}

command::deleted_message deletion_of(const stored_message& x) {
  return {x.seq,
          x.body.message_id,
          record::peek(x.record.span()).index,
          x.time,
          std::string{x.body.from_uid},
          std::string{is_streamed_message(x.body) ? x.body.client_msg_no : ""}};
}

} // namespace jindou
