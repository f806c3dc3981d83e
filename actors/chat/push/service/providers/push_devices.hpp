#pragma once

#include "actors/chat/push/service/providers/push_job.hpp"
#include "messages/chat/push/push_tables.hpp"

/// Says what follows from a registration for its pushes. Pure.
namespace jindou::actors::device_push::providers {

/// Returns the address of a device whose provider is not `webhook`.
device device_of(const push_registration& x);

/// True if the provider allows pushes of this kind, and the app expects them.
bool takes(const push_registration& x, push_kind kind);

/// Returns the body of the webhook `msg.push`.
std::string webhook_body(const push_registration& to, const content& x);

} // namespace jindou::actors::device_push::providers
