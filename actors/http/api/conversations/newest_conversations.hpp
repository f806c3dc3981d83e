#pragma once

#include "actors/http/api/conversations/conversation_list.hpp"
#include "messages/pools/views.hpp"

#include <cstddef>
#include <vector>

namespace jindou::actors::http {

/// A conversation of an answer, and where its channel ends.
struct listed_conversation {
  conversation_view of;
  channel_end end;
};

/// Picks the conversations of one answer out of all that a user has, which may
/// be very many: those with the newest messages. Pure.
class newest_conversations {
public:
  /// `most`: how many are kept; 0 keeps all.
  newest_conversations(const conversation_sync_request& by, std::size_t most)
      : by_(by), most_(most) {
    // nop
  }

  /// Looks at a conversation; one in which there is nothing to be shown does
  /// not count.
  void add(conversation_view of, const channel_end& end);

  /// Returns those that were picked, the newest first.
  std::vector<listed_conversation> take();

private:
  void drop_oldest();

  const conversation_sync_request& by_;
  std::size_t most_;
  std::vector<listed_conversation> kept_;
};

/// Conversations that have to be there for the page that is asked for.
std::size_t conversations_needed(const conversation_sync_request& by,
                                 std::size_t conversations_max);

/// Leaves of these conversations the page that is asked for.
void keep_page(std::vector<listed_conversation>& all,
               const conversation_sync_request& by,
               std::size_t conversations_max);

} // namespace jindou::actors::http
