#include "apps/node/repair/repairer.hpp"

#include "apps/node/start/store_fault.hpp"
#include "messages/actors.hpp"
#include "storage/cut_work.hpp"

#include <caf/actor_cast.hpp>
#include <caf/send.hpp>

#include <chrono>
#include <stdexcept>
#include <utility>

namespace jindou::app {

namespace {

storage::entry_repair open_entry_repair(const repairer_options& options) {
  auto db = storage::connection::open(
    {.path = options.path, .read_only = true, .cache_kib = 512});
  if (!db)
    throw std::runtime_error{words_of(db.error())};
  auto write = [to = options.writer](storage::state_change x) {
    caf::anon_send(caf::actor_cast<log_writer_actor>(to),
                   std::make_shared<const storage::cut_work>(
                     storage::cut_work{std::move(x), {}}));
  };
  return {*std::move(db),
          {options.damage, options.counters, options.send, std::move(write)}};
}

} // namespace

repairer::repairer(actors::service_context& context, repairer_options options)
    : context_(context),
      options_(std::move(options)),
      repair_(open_entry_repair(options_)) {
  // nop
}

actors::waiting<void> repairer::run() {
  for (;;) {
    follow_links();
    check(repair_.on_tick());
    context_.set_backlog(options_.damage->size());
    co_await context_.sleep_for(std::chrono::seconds{1});
  }
}

void repairer::take(const peer::batch& x) {
  follow_links();
  check(repair_.on_batch(x));
}

void repairer::follow_links() {
  const auto before = std::exchange(links_, options_.links->load());
  if (before == links_)
    return;
  for (const auto& [node, link] : *links_) {
    // A new epoch means that the link was down in between.
    if (const auto i = before->find(node);
        i != before->end() && i->second.epoch != link.epoch)
      repair_.on_link({.node = node, .up = false});
    repair_.on_link(link);
  }
}

void repairer::check(const storage::result<void>& done) const {
  if (done)
    context_.note_success();
  else if (passes(done.error().what))
    context_.note_error(words_of(done.error()));
  else
    options_.fatal(done.error());
}

peer::receiver repair_receiver(actors::service_handle<repairer> to,
                               std::shared_ptr<published_links> links) {
  return {[all = std::move(links)](const peer::link_state& x) {
            auto next = std::make_shared<repair_links>(*all->load());
            next->insert_or_assign(x.node, x);
            all->store(std::move(next));
          },
          [service = std::move(to)](peer::batch x) {
            service.tell(
              [batch = std::move(x)](repairer& of) { of.take(batch); });
          }};
}

} // namespace jindou::app
