#pragma once

#include "messages/basics/bytes.hpp"
#include "messages/basics/ids.hpp"

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <vector>

/// What the parts of a node give to the HUB for other nodes, and get from it.
/// The HUB knows links and credit; a body is known to who sends that kind.
namespace jindou::peer {

/// Each lane of a link keeps its order and has credit of its own. `control`
/// needs none. Wire values.
enum class lane : std::uint8_t { control, append, request, bulk };
constexpr std::size_t lane_count = 4;

/// Who gets a record: the same part that sent it. Wire values.
enum class service : std::uint8_t { link, raft, presence, push, shell, repair };
constexpr std::size_t service_count = 6;

struct record {
  /// Numbered by its service, which skips those that it does not know.
  std::uint8_t kind = 0;
  peer::lane lane = peer::lane::control;
  shared_bytes body;
};

/// Records of one service, to or from `node`. While a link lasts nothing is
/// lost or repeated; what names an earlier `epoch` is dropped.
struct batch {
  node_id node = 0;
  std::uint64_t epoch = 0;
  peer::service service = peer::service::raft;
  std::vector<record> records = {};
  /// Of one that came: the sender gets its credit back when the last copy of
  /// this is gone, so it is kept until the records are worked off.
  std::shared_ptr<const void> credit = {};
};

/// A link as it is from now on. Told before its first parcel and behind its
/// last, and whenever a lane closes or opens.
struct link_state {
  node_id node = 0;
  /// Rises with every link that this process makes.
  std::uint64_t epoch = 0;
  /// Both sides have accepted the greeting of the other.
  bool up = false;
  std::uint64_t boot = 0;
  /// Ids of that node's replicas, by group.
  std::vector<std::uint64_t> replicas = {};
  /// A lane without credit keeps what was on its way to the HUB; who goes on
  /// sending loses the link.
  std::array<bool, lane_count> open = {};
};

/// The way to the HUB. Any thread; does not block.
using sender = std::function<void(std::vector<batch>)>;

/// The way from the HUB to one service. Called in its thread; must not block.
struct receiver {
  std::function<void(const link_state&)> link;
  std::function<void(batch)> take;
};

} // namespace jindou::peer
