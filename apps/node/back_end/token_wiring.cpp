#include "apps/node/back_end/token_wiring.hpp"

#include "apps/node/start/start_deadline.hpp"
#include "messages/catalog/command.hpp"
#include "messages/catalog/look_up.hpp"

#include <caf/send.hpp>
#include <spdlog/spdlog.h>

namespace jindou::app {

namespace {

/// Adds the stored tokens to `to`. That happens on the applier's thread, so no
/// token can change between the read from the store and the update.
void load_tokens(const std::shared_ptr<actors::named_tokens>& to,
                 const applier_actor& from, const reply_ptr<void>& done) {
  auto take = [to, done](const result<control_values>& all) {
    if (!all)
      return done->answer(all.error());
    for (const auto& [name, value] : *all)
      to->follow(name, value);
    done->answer({});
  };
  fetch_control question{make_reply<control_values>(take)};
  caf::anon_send(from, std::make_shared<look_up>(look_up{question}));
}

void report_tokens(const result<void>& loaded) {
  if (!loaded)
    spdlog::warn("[no-named-tokens] cannot load the named API tokens: {}. Only "
                 "this node's own manager token is accepted.",
                 to_string(loaded.error()));
}

} // namespace

std::shared_ptr<actors::named_tokens>
follow_named_tokens(actors::change_router& router,
                    const local_replicas& replicas) {
  auto tokens
    = std::make_shared<actors::named_tokens>(replicas.slots()->cache_validity);
  router.watch([tokens](const command::any& x, bool) {
    if (const auto* put = std::get_if<command::control_put>(&x))
      tokens->follow(put->name, put->value);
  });
  router.watch_replacements(
    [tokens, from = replicas.appliers().of_group(0)](group_id x) {
      if (x != 0)
        return;
      // The snapshot may have revoked any token, so none is valid until the
      // read.
      tokens->clear();
      load_tokens(tokens, from, make_reply<void>(report_tokens));
    });
  report_tokens(await_reply<void>([&](const reply_ptr<void>& done) {
    load_tokens(tokens, replicas.appliers().of_group(0), done);
  }));
  return tokens;
}

} // namespace jindou::app
