#include "actors/pools/channel/members/unopened.hpp"

#include "messages/catalog/command.hpp"

#include <caf/send.hpp>

#include <string>
#include <utility>
#include <vector>

namespace jindou::actors {

void propose_unopened(const group_ports& ports, const propose_ptr& x) {
  using names = std::vector<std::string>;
  auto all = std::get<command::conversations_open>(*command::decode(*x->block));
  auto question = std::make_shared<fetch_unopened>();
  question->channel = all.channel;
  question->uids = std::exchange(all.uids, {});
  question->answer = make_reply<names>(
    [host = ports.host, x, rest = std::move(all)](result<names> found) mutable {
      if (found && !found->empty()) {
        rest.uids = *std::move(found);
        x->block->clear();
        // Encoding cannot fail, because this command is no larger than the
        // original one, which listed all uids.
        static_cast<void>(command::encode(rest, *x->block));
        x->ends = {static_cast<std::uint32_t>(x->block->size())};
        return caf::anon_send(host, x);
      }
      auto done = std::make_shared<applied_batch>();
      done->request = x->request;
      done->error = found ? errc::none : found.error();
      caf::anon_send(x->from, applied_ptr{std::move(done)});
    });
  caf::anon_send(ports.applier, std::move(question));
}

} // namespace jindou::actors
