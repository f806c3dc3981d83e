#include "actors/http/api/store_calls.hpp"

#include "actors/http/api/answer_slots.hpp"
#include "actors/http/api/call_barriers.hpp"

namespace jindou::actors::http {

namespace {

template <class Question>
auto send_look_up(const http_call& call, Question x) {
  auto slots = expect_answer(call, x.answer);
  call.options.node.look_up(std::make_shared<look_up>(look_up{std::move(x)}));
  return only_answer(std::move(slots));
}

template <class Question>
auto start_look_up(http_call& call, Question x) {
  return query_store(call, std::move(x), send_look_up<Question>);
}

} // namespace

waiting<result<std::vector<std::vector<stream_state>>>>
ask_store(http_call& call, fetch_streams x) {
  return start_look_up(call, std::move(x));
}

waiting<result<std::vector<stream_origin>>> ask_store(http_call& call,
                                                      fetch_stream_origins x) {
  return start_look_up(call, std::move(x));
}

waiting<result<stream_owner>> ask_store(http_call& call, fetch_stream_owner x) {
  return start_look_up(call, std::move(x));
}

waiting<result<std::vector<seq_span>>> ask_store(http_call& call,
                                                 fetch_id_spans x) {
  return start_look_up(call, std::move(x));
}

waiting<result<number_candidates>> ask_store(http_call& call,
                                             fetch_candidates x) {
  return start_look_up(call, std::move(x));
}

waiting<result<message_seq>> ask_store(http_call& call, fetch_read_to x) {
  return start_look_up(call, std::move(x));
}

waiting<result<retention_view>> ask_store(http_call& call, fetch_retention x) {
  return start_look_up(call, std::move(x));
}

waiting<result<revision_page>> ask_store(http_call& call, fetch_revisions x) {
  return start_look_up(call, std::move(x));
}

waiting<result<std::vector<bool>>> ask_store(http_call& call,
                                             fetch_readable x) {
  return start_look_up(call, std::move(x));
}

waiting<result<std::vector<errc>>> ask_store(http_call& call, fetch_access x) {
  return start_look_up(call, std::move(x));
}

waiting<result<control_values>> read_control(http_call& call) {
  if (auto here = co_await pass_control_barrier(call, false); !here)
    co_return here.error();
  fetch_control question;
  co_return co_await send_look_up(call, std::move(question));
}

waiting<result<std::vector<command::applied>>> propose_all(http_call& call,
                                                           proposal_list all) {
  using outcomes = std::vector<command::applied>;
  if (all.error() != errc::none)
    co_return all.error();
  // A group without a leader must not leave the other groups changed.
  if (in_cluster(call) && all.size() > 1)
    if (auto here = co_await catch_up(call, all.owners()); !here)
      co_return here.error();
  outcomes out;
  for (auto wave = all.take_wave(); !wave.empty(); wave = all.take_wave()) {
    call.renew_deadline();
    auto slots = make_slots<outcomes>(call, wave.size());
    for (std::size_t i = 0; i < wave.size(); ++i)
      call.options.node.propose(std::move(wave[i]),
                                make_reply<outcomes>(answer_to(slots, i)));
    co_await slots->wait();
    for (std::size_t i = 0; i < wave.size(); ++i) {
      auto done = slots->take(i);
      if (auto good = first_error(done); !good)
        co_return good.error();
      out.insert(out.end(), done->begin(), done->end());
    }
  }
  co_return out;
}

waiting<result<void>> keep_note(http_call& call, std::string name,
                                std::string value) {
  std::vector<command::any> one;
  one.emplace_back(command::control_put{name, std::move(value)});
  co_return co_await propose_for(call, name, std::move(one));
}

waiting<result<std::string>> read_note(http_call& call, std::string name) {
  return start_look_up(call, fetch_note{std::move(name), {}});
}

} // namespace jindou::actors::http
