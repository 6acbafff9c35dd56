"""The site's routes."""

from django.urls import path

from billing import views

urlpatterns = [
    path("customers/<int:customer>/orders", views.place_order),
    path("customers/<int:customer>/statements", views.request_statement),
    path("customers/<int:customer>/statements/<uuid:task_id>", views.read_statement),
]
