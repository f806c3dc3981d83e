#include "apps/move/file/merge/node_link.hpp"

#include "apps/exit_code.hpp"
#include "apps/move/file/chat_plan.hpp"

#include <nlohmann/json.hpp>

#include <algorithm>
#include <atomic>

namespace jindou::moving {

namespace {

std::vector<std::string> errors_of_sending(api_client& client,
                                           const node_requests& all) {
  std::vector<std::string> res;
  for (const auto& x : all) {
    const auto done = client.post_text(x.path, x.body);
    res.push_back(done ? "" : done.error().text);
    if (!done && !x.may_fail)
      break;
  }
  return res;
}

} // namespace

void uid_changes::add(const std::string& uid, const write_effect& effect) {
  uids.push_back(uid);
  effects.push_back(effect);
}

void uid_changes::add_requests(node_requests& to, const char* path,
                               const channel_key& channel,
                               const char* name) const {
  // So many of the longest uids fit into one request.
  constexpr std::size_t uids_max = 2'000;
  for (std::size_t i = 0; i < uids.size(); i += uids_max) {
    const auto count = std::min(uids_max, uids.size() - i);
    const auto some = std::span{effects}.subspan(i, count);
    to.push_back(
      {path,
       body_about(channel)
         .array(name, std::span{uids}.subspan(i, count), wire::json_string)
         .end(),
       {some.begin(), some.end()}});
  }
}

node_link::node_link(const move_options& options, import_ledger& ledger,
                     report& log)
    : ledger_(ledger), log_(log) {
  while (!options.only_checks && clients_.size() <= options.connections)
    clients_.emplace_back(options.to, std::chrono::seconds{options.patience_s},
                          log);
}

json node_link::ask(const std::string& path, const json& body) {
  if (!is_real())
    return {};
  auto res = clients_.front().post(path, body);
  if (res)
    return *std::move(res);
  log_.stop(exit_code::failed,
            res.error().text + "; is --to the API port of jindou?");
  return {};
}

void node_link::send(const std::string& about, node_requests all) {
  if (!is_real()) {
    for (const auto& x : all)
      note_outcome(about, x, {});
    return;
  }
  const auto threads = clients_.size() - 1;
  if (!all.empty() && running_.size() == threads)
    finish_oldest();
  ledger_.flush();
  if (all.empty() || log_.stopped())
    return;
  auto& job = running_.emplace_back(about, std::move(all));
  job.errors = std::async(std::launch::async, errors_of_sending,
                          std::ref(clients_[1 + (sent_++ % threads)]),
                          std::cref(job.requests));
}

void node_link::wait() {
  while (!running_.empty())
    finish_oldest();
  ledger_.flush();
}

void node_link::in_parallel(
  std::size_t count, const std::function<void(api_client&, std::size_t)>& job) {
  if (count == 0)
    return;
  wait();
  std::atomic<std::size_t> next = 0;
  // The destructor of each waits for its thread.
  std::vector<std::future<void>> threads;
  for (std::size_t i = 0; i < std::min(count, clients_.size()); ++i)
    threads.push_back(std::async(std::launch::async, [&, i] {
      for (auto at = next++; at < count && !log_.stopped(); at = next++)
        job(clients_[i], at);
    }));
}

void node_link::finish_oldest() {
  auto& job = running_.front();
  const auto errors = job.errors.get();
  for (std::size_t i = 0; i < errors.size(); ++i)
    note_outcome(job.about, job.requests[i], errors[i]);
  running_.pop_front();
}

void node_link::note_outcome(const std::string& about, const node_request& x,
                             const std::string& error) {
  const auto failure = error.empty() ? error : about + ": " + error;
  if (!error.empty() && !x.may_fail)
    return log_.stop(exit_code::failed, failure);
  for (const auto& effect : x.effects) {
    if (error.empty())
      ledger_.note_written(effect);
    else
      ledger_.note_failure(effect.what.empty()
                             ? ""
                             : std::string{effect.what}
                                 + " that the node has rejected",
                           failure);
  }
}

} // namespace jindou::moving
