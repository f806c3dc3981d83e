#include "actors/chat/threads/api/hidden_quotes.hpp"

#include "messages/chat/threads/quotes.hpp"
#include "messages/dialects.hpp"

#include <cstddef>
#include <memory>
#include <string>
#include <utility>

namespace jindou::actors::http {

void hide_quotes(const http_call& call, stored_message& x,
                 message_seq hidden_to) {
  if (hidden_to == 0
      || !has_rule(*call.options.config, dialect_rule::history_has_floor))
    return;
  const auto all = quotes_of(x.body);
  quote_set hidden = 0;
  for (std::size_t i = 0; i < all.size(); ++i)
    if (all[i].seq <= hidden_to)
      hidden |= quote_set{1} << i;
  if (hidden == 0)
    return;
  // The body has views of the record, so the record also owns the new payload.
  const auto owner = std::make_shared<std::pair<shared_bytes, std::string>>(
    x.record, without_quotes(x.body.payload, hidden));
  x.body.payload = owner->second;
  x.record = {owner, owner->first.data(), owner->first.size()};
}

} // namespace jindou::actors::http
