#pragma once

#include "messages/actors.hpp"
#include "messages/log/entries/snapshot.hpp"
#include "storage/snapshots/snapshot_sender.hpp"

#include <caf/typed_event_based_actor.hpp>

#include <memory>

namespace jindou::storage {

/// Creates the behavior of the SNAPSHOT READER, which alone uses `sender`.
snapshot_reader_actor::behavior_type
snapshot_reader(snapshot_reader_actor::pointer self,
                std::shared_ptr<snapshot_sender> sender);

/// Returns a port that passes each call to the actors of one store.
snapshot_port make_snapshot_port(const snapshot_reader_actor& reader,
                                 const log_writer_actor& writer,
                                 const std::vector<applier_actor>& appliers);

} // namespace jindou::storage
