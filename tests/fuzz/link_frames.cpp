#include "cluster/link/frame.hpp"
#include "cluster/link/peer_transport.hpp"
#include "cluster/node_name.hpp"
#include "tests/fuzz/target.hpp"

#include <utility>

// Fuzzes the transport between nodes with frames that have a valid CRC. Each
// frame is sent twice, either in place of the handshake or after a valid one.
// The users of the transport, such as Raft, must get no data while the link is
// down, and no more than flow control allows.

namespace jindou::fuzz {

namespace link_frames_target {
namespace {

using namespace cluster::link;

handshake handshake_of(node_id node) {
  handshake x;
  x.node = node;
  x.to = 3 - node;
  x.cluster_id = "east";
  x.data_uuid = cluster::name_of(node);
  x.members = {1, 2, 3};
  x.groups = {{node, x.to, 3, 9, 7}, {node, 0, 1, 1, 0}};
  return x;
}

void check_codecs(byte_span bytes) {
  auto body = share(std::string{as_text(bytes)});
  if (auto x = decode_frame(body))
    require(encode_frame(x->kind, x->body.span()) == as_text(bytes));
  if (auto x = decode_handshake(bytes))
    require(encode(decode_handshake(encode(*x)).value()) == encode(*x));
}

void run(byte_span input) {
  auto [which, body] = choose(input, 10);
  check_codecs(body);
  auto up = false;
  std::vector<peer::batch> kept;
  transport_options x;
  x.self = 1;
  x.members = {1, 2, 3};
  x.bounds = {{200, 50, 50, 50}, 40, 100};
  x.make_handshake = [](node_id) { return handshake_of(1); };
  x.write = [](connection, std::string bytes) {
    require(decode_frame(share(std::move(bytes))).has_value());
  };
  x.close = [](connection) {};
  x.receivers.fill({[&](const peer::link_state& now) { up = now.up; },
                    [&](peer::batch one) {
                      require(up && !one.records.empty());
                      kept.push_back(std::move(one));
                    }});
  peer_transport it{x};
  it.accepted(1);
  it.accepted(2);
  it.received(
    1, share(encode_frame(frame_kind::handshake, encode(handshake_of(2)))));
  auto bytes = share(encode_frame(static_cast<frame_kind>(which % 5), body));
  for (int i = 0; i < 2; ++i) {
    it.received(1 + which / 5, bytes);
    it.tick();
    it.flush();
  }
  const auto links = it.status().links;
  require(links.size() <= cluster_members_max);
  for (const auto& link : links)
    for (std::size_t i = 1; i < peer::lane_count; ++i)
      require(link.held[i] < 50 + 100 + piece_head_bytes);
}

inputs seeds() {
  const member_list list{
    2,
    cluster::name_of(1),
    {{{1, "a", 1}, 0}, {{3, "c", 1}, 1, member_state::awaited}}};
  auto listed = handshake_of(3);
  listed.to = 1;
  listed.groups = {{}, {}};
  listed.list = std::make_shared<const member_list>(list);
  inputs res{chosen(6, encode(handshake_of(2))),
             chosen(6, encode(handshake_of(1))), chosen(6, encode(listed)),
             chosen(4, encode(list)), chosen(2, as_bytes("why"))};
  std::vector<piece> some{
    {peer::service::raft, {1, peer::lane::control, share("beat")}},
    {peer::service::push, {2, peer::lane::request, share("")}},
    {peer::service::raft, {3, peer::lane::bulk, share(std::string(90, 'x'))}}};
  for (std::size_t size : {70U, 200U})
    for (auto& x : encode_records({9, 9, 9, 9}, some, size)) {
      res.push_back(chosen(3, decode_frame(share(x))->body.span()));
      res.push_back(chosen(0, as_bytes(x)));
    }
  return res;
}

} // namespace
} // namespace link_frames_target

const target link_frames{"link_frames", link_frames_target::run,
                         link_frames_target::seeds};

} // namespace jindou::fuzz
