#include "apps/node/back_end/token_wiring.hpp"

#include "apps/node/start/start_deadline.hpp"
#include "messages/log/command.hpp"
#include "messages/log/look_up.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

namespace jindou::app {

std::shared_ptr<actors::named_tokens>
follow_named_tokens(actors::change_router& router,
                    const local_replicas& replicas) {
  auto tokens
    = std::make_shared<actors::named_tokens>(replicas.slots()->cache_validity);
  router.watch([tokens](const command::any& x, bool) {
    if (const auto* put = std::get_if<command::control_put>(&x))
      tokens->follow(put->name, put->value);
  });
  auto read = await_reply<void>([&](const reply_ptr<void>& done) {
    // This callback runs on the thread that applies Raft entries. So no token
    // can change between the read from the store and the update of `tokens`.
    auto take = [tokens, done](const result<control_values>& all) {
      if (!all)
        return done->answer(all.error());
      for (const auto& [name, value] : *all)
        tokens->follow(name, value);
      done->answer({});
    };
    fetch_control question{make_reply<control_values>(take)};
    caf::anon_send(replicas.applier(),
                   std::make_shared<look_up>(look_up{question}));
  });
  if (!read)
    spdlog::warn("[no-named-tokens] cannot load the named API tokens: {}. Only "
                 "the token in the manager token file is accepted.",
                 to_string(read.error()));
  return tokens;
}

} // namespace jindou::app
