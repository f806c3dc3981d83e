#pragma once

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "messages/policy/attention.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <string>
#include <vector>

namespace jindou::actors::http {

/// A conversation in a response, together with the sequence number and id of
/// the last message in its channel.
struct listed_conversation {
  conversation_view of;
  channel_end end;
  /// The messages after this sequence number are shown.
  message_seq shown_after = 0;
  /// Only with `only_unread`. The user's settings are not among these facts.
  policy::attention_facts facts = {};
  std::string labels = {};
};

/// Selects the conversations with the newest messages for one response. It
/// keeps only a limited number in memory, because a user may have very many.
///
/// An added conversation is only a *candidate*, until the caller has checked
/// and accepted it. That check reads the store, so the class hands out only
/// the candidates that can reach the response, newest first. Pure.
class newest_conversations {
public:
  /// `most` is the number of conversations to keep. 0 keeps all of them.
  newest_conversations(const conversation_sync_request& by, std::size_t most)
      : by_(by), most_(most) {
    // nop
  }

  /// Offers a conversation for the selection. It is ignored if it has no
  /// message to show or if the request filters it out. With `edited`, its
  /// newest message is shown although the client has it.
  void add(conversation_view of, const channel_end& end, bool edited = false);

  /// True if the candidates must be checked before more are added.
  bool is_full() const;

  /// Returns the next candidates to check. If it returns none, none is left.
  std::vector<listed_conversation> take_candidates();

  /// Keeps the candidates that have passed the check.
  void accept(std::vector<listed_conversation> checked);

  /// Returns the accepted conversations, newest first.
  std::vector<listed_conversation> take();

private:
  void drop_oldest();

  const conversation_sync_request& by_;
  std::size_t most_;
  std::vector<listed_conversation> candidates_;
  /// The size of the last result of `take_candidates`.
  std::size_t wave_ = 0;
  std::vector<listed_conversation> kept_;
};

/// Returns how many of the newest conversations are needed to fill all pages up
/// to the requested one.
std::size_t conversations_needed(const conversation_sync_request& by,
                                 std::size_t conversations_max);

/// Removes from `all` the conversations that are not on the requested page.
void keep_page(std::vector<listed_conversation>& all,
               const conversation_sync_request& by,
               std::size_t conversations_max);

} // namespace jindou::actors::http
