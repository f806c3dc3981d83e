#include "actors/chat/imports/reversed_chats.hpp"

#include "actors/chat/conversations/unread.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/node_api/writes.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/imports/imported.hpp"
#include "messages/chat/threads/quotes.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// Two imports can have given the parent of a reply different ids.
bool has_same_content(std::string_view a, std::string_view b) {
  if (a == b)
    return true;
  const auto x = reply_in(a);
  const auto y = reply_in(b);
  return x.link.parent_seq != 0 && x.link.parent_seq == y.link.parent_seq
         && x.label == y.label;
}

/// True if somebody has imported `x` again, with the right id of its chat.
bool has_twin(const history& right, const stored_message& x) {
  const auto i = std::ranges::find(right.messages, x.seq, &stored_message::seq);
  return i != right.messages.end() && i->time == x.time
         && i->body.from_uid == x.body.from_uid
         && (i->version != 0
             || has_same_content(i->body.payload, x.body.payload));
}

class chat_returner {
public:
  chat_returner(node_call& call, channel_key reversed)
      : call_(call), from_(std::move(reversed)), to_(in_stored_order(from_)) {
    if (const auto ends = split_channel_id(from_.id))
      for (const auto uid : {ends->first, ends->second})
        if (!uid.empty())
          users_.emplace_back(uid);
  }

  waiting<result<chat_return>> run() {
    CO_TRY(right, co_await read_page(to_, 1));
    if (right.hidden_to != 0)
      co_return chat_return::not_wanted;
    auto done = co_await copy_conversations(right.last_seq == 0);
    if (done)
      done = co_await copy_messages();
    if (done)
      done = co_await finish();
    if (done)
      co_return has_appended_ ? chat_return::appended : chat_return::in_place;
    if (done.error() == errc::corrupt || done.error() == errc::too_large)
      co_return chat_return::incomplete;
    co_return done.error();
  }

private:
  waiting<result<history>> read_page(channel_key of, message_seq first) {
    history_range range{std::move(of), first, 0, page_messages,
                        history_range::order::oldest};
    range.with_deleted = true;
    call_.renew_deadline();
    co_return co_await read_what_fits(call_, range, read_applied);
  }

  waiting<result<std::vector<conversation_view>>>
  read_chat(const std::string& uid, const channel_key& of) {
    fetch_conversations query{uid, command::conversation_kind::chat, {}, 1, {},
                              {of}};
    return call_.read(std::move(query));
  }

  /// A read position applies only if the messages keep their numbers.
  waiting<result<void>> copy_conversations(bool keeps_numbers) {
    proposal_list readings;
    proposal_list chats;
    for (const auto& uid : users_) {
      CO_TRY(old, co_await read_chat(uid, from_));
      if (old.empty())
        continue;
      command::conversation_put put{uid, to_, command::conversation_kind::chat,
                                    old.front().read_to,
                                    old.front().deleted_at};
      chats.add(data_owner::user(uid), put);
      if (!keeps_numbers || std::max(put.read_to, put.deleted_at) == 0)
        continue;
      put.how = command::conversation_put::mode::raise;
      chats.add(data_owner::user(uid), put);
      readings.add(
        to_, keyed::put_row(keyed::imported_reading_row{to_, uid, false}));
    }
    const auto done
      = first_error(co_await call_.propose_all(std::move(readings)));
    co_return done ? first_error(co_await call_.propose_all(std::move(chats)))
                   : done;
  }

  waiting<result<void>> copy_messages() {
    for (message_seq next = 1;;) {
      CO_TRY(page, co_await read_page(from_, next));
      if (!page.missing.empty())
        co_return errc::corrupt;
      if (page.messages.empty())
        co_return result<void>{};
      CO_TRY(right, co_await read_page(to_, page.messages.front().seq));
      next = page.messages.back().seq + 1;
      std::erase_if(page.messages, [&right](const auto& x) {
        return x.deleted || has_twin(right, x);
      });
      CO_TRY(co_await copy_page(std::move(page.messages), right.last_seq));
    }
  }

  /// `last` is read before the ids. So if another node copies this page too,
  /// the replicas reject one of the two copies, or find it equal.
  waiting<result<void>> copy_page(std::vector<stored_message> all,
                                  message_seq last) {
    if (all.empty())
      co_return result<void>{};
    CO_TRY(co_await prepare_import(last));
    fetch_id_spans query{to_, {}, {}};
    for (const auto& x : all)
      query.ids.push_back(x.body.message_id);
    CO_TRY(places, co_await call_.read(std::move(query)));
    proposal_list copies;
    const auto known = last;
    for (std::size_t i = 0; i < all.size(); ++i) {
      if (const auto at = places[i].first; at != 0 && at <= known)
        continue;
      CO_TRY(co_await add_streams(all[i], copies));
      add_copy(all[i], ++last, copies);
    }
    co_return first_error(co_await call_.propose_all(std::move(copies)));
  }

  /// Lets imported messages follow the message `last`, and count as read.
  waiting<result<void>> prepare_import(message_seq last) {
    for (const auto& uid : users_)
      CO_TRY(co_await note_unread(uid));
    proposal_list all;
    all.add(to_, keyed::put_row(keyed::imported_reading_row{to_}));
    while (covered_ < last) {
      CO_TRY(page, co_await read_page(to_, covered_ + 1));
      if (!page.missing.empty())
        co_return errc::corrupt;
      const auto end = page.messages.empty() ? last : page.messages.back().seq;
      command::import_extend step{to_, covered_ + 1, std::min(end, last)};
      for (const auto& x : page.messages)
        step.messages.push_back({x.seq, x.body.message_id});
      covered_ = step.last;
      all.add(to_, step);
    }
    co_return first_error(co_await call_.propose_all(std::move(all)));
  }

  /// Unread messages count as read when imported ones follow them. So the chat
  /// gets the mark "unread" at the end.
  waiting<result<void>> note_unread(const std::string& uid) {
    CO_TRY(chat, co_await read_chat(uid, to_));
    if (chat.empty())
      co_return result<void>{};
    CO_TRY(found, co_await read_applied(
                    call_, deciding_range(uid, chat.front(), 0, 1)));
    if (!found.messages.empty() && reading_of(chat.front(), found).unread != 0
        && (found.messages.back().body.flags & command::append_flags::imported)
             == 0)
      unread_.push_back(uid);
    co_return result<void>{};
  }

  waiting<result<void>> add_streams(const stored_message& x,
                                    proposal_list& to) {
    const auto number = deletion_of(x).streamed;
    if (number.empty())
      co_return result<void>{};
    fetch_streams query{from_, {number}, {}, {x.seq}};
    CO_TRY(found, co_await call_.read(std::move(query)));
    for (const auto& one : found.front())
      to.add(to_, command::event_put{
                    to_, number, event_effect::restore, one, {}, {}, 0, {}});
    co_return result<void>{};
  }

  void add_copy(const stored_message& x, message_seq seq, proposal_list& to) {
    const auto shift = static_cast<std::int64_t>(seq - x.seq);
    const auto payload = with_shifted_parents(x.body.payload, shift);
    auto copy = x.body;
    copy.chan_no = 0;
    copy.channel_id = to_.id;
    copy.imported_seq = static_cast<std::uint32_t>(seq);
    copy.payload = payload;
    auto link = reply_in(x.body.payload).link;
    if (link.parent_seq != 0)
      link.parent_seq += static_cast<std::uint32_t>(shift);
    link_imported_reply(copy, link);
    to.add(to_, copy, x.time);
    covered_ = seq;
    has_appended_ = has_appended_ || shift > 0;
  }

  /// The purge comes last, because it ends the search for this chat.
  waiting<result<void>> finish() {
    proposal_list chats;
    for (const auto& uid : unread_)
      chats.add(data_owner::user(uid),
                command::inbox_marks_put{uid, to_, covered_, {}, true});
    for (const auto& uid : users_)
      chats.add(data_owner::user(uid), command::conversation_drop{uid, from_});
    CO_TRY(first_error(co_await call_.propose_all(std::move(chats))));
    proposal_list purge;
    purge.add(from_, command::messages_hide{from_, 0, {}});
    co_return first_error(co_await call_.propose_all(std::move(purge)));
  }

  static constexpr std::uint32_t page_messages = 500;
  static_assert(page_messages <= command::import_extend::messages_max);

  node_call& call_;
  channel_key from_;
  channel_key to_;
  std::vector<std::string> users_;
  std::vector<std::string> unread_;
  /// The messages of `to_` up to here are in the table of imported ids.
  message_seq covered_ = 0;
  bool has_appended_ = false;
};

} // namespace

waiting<result<chat_return>> return_reversed_chat(node_call& call,
                                                  channel_key reversed) {
  auto own = call.next_call();
  chat_returner work{own, std::move(reversed)};
  co_return co_await work.run();
}

} // namespace jindou::actors
